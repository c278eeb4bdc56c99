package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.journal.FrameReader;
import io.unidatum.exchange.client.journal.JournalHandler;
import io.unidatum.exchange.engine.JournalSink;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/** A copy of a frame that the state machine wrote, and the journal's point after it. */
record JournalFrame(byte[] bytes, long lastSequence, long positionAfter, long hashAfter) {
    /** Returns a sink that gives a copy of each frame to the consumer. */
    static JournalSink copyingTo(final Consumer<JournalFrame> consumer) {
        return (buffer, offset, length, firstSequence, count, hashAfter, positionAfter) -> {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            consumer.accept(new JournalFrame(bytes, firstSequence + count - 1, positionAfter, hashAfter));
        };
    }

    /** Hands the frame's events to a handler, as the reader would. */
    void deliver(final JournalHandler handler) {
        new FrameReader().wrap(new UnsafeBuffer(bytes), 0, bytes.length).deliver(0, handler);
        handler.onFrameEnd(lastSequence, positionAfter, hashAfter);
    }
}
