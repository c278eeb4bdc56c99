package io.unidatum.exchange.client.journal;

import org.agrona.DirectBuffer;

/**
 * Receives the messages of a state image in the order of the snapshot schema. An image begins with
 * {@code SnapshotHeader}; if another one arrives, the previous image was incomplete or corrupt, and everything received
 * so far must be discarded.
 */
@FunctionalInterface
public interface SnapshotMessageHandler {
    /**
     * Handles one message of the image.
     *
     * @param buffer holds the message, valid during the call only.
     * @param offset of its fixed block: wrap a decoder here.
     * @param blockLength of the fixed block in bytes.
     */
    void onSnapshotMessage(int templateId, DirectBuffer buffer, int offset, int blockLength, int version);
}
