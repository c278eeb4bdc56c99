package io.unidatum.exchange.engine.journal;

import org.agrona.DirectBuffer;

/** Receives completed journal frames in order, on the state machine's thread. */
@FunctionalInterface
public interface FrameSink {
    /**
     * Called for each completed frame. The buffer is valid only during the call.
     *
     * @param length the length of the frame in bytes, at most JournalLayout.MAX_FRAME_LENGTH.
     * @param firstSequence global sequence of the frame's first event.
     * @param count the number of events in the frame, at least 1.
     * @param chainHashAfter hash over all frames, this one included.
     */
    void onFrame(
            DirectBuffer buffer,
            int offset,
            int length,
            long firstSequence,
            int count,
            long chainHashAfter,
            long positionAfter);
}
