package io.unidatum.exchange.engine.snapshot;

import org.agrona.DirectBuffer;

/** Receives the messages of a snapshot in order, on the state machine's thread. */
@FunctionalInterface
public interface SnapshotMessageSink {
    /**
     * Called for each snapshot message. The buffer is valid only during the call.
     *
     * @param length the length of the message in bytes, including its header.
     */
    void onMessage(DirectBuffer buffer, int offset, int length);
}
