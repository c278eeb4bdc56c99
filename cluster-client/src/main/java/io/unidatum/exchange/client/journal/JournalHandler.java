package io.unidatum.exchange.client.journal;

import org.agrona.DirectBuffer;

/**
 * Receives the journal's events in sequence, each exactly once a reader, on the thread that steps the reader. An
 * exception stops the reader: start another one from the handler's own position.
 */
public interface JournalHandler {
    /**
     * One event.
     *
     * @param time cluster time of the command that caused it, ns.
     * @param templateId which event of the schema it is; skip what is unknown.
     * @param buffer that holds it, valid during the call only.
     * @param offset of its fixed block: wrap a decoder here.
     * @param blockLength of the fixed block in bytes.
     */
    void onEvent(
            long sequence, long time, int templateId, DirectBuffer buffer, int offset, int blockLength, int version);

    /**
     * All events of a frame have been passed on. The three values together are the {@link JournalPoint} to go on from.
     *
     * @param lastSequence of the frame's last event.
     * @param lastOfCommand true if the command that caused the events has no further frame.
     */
    void onFrameEnd(long lastSequence, long position, long chainHash, boolean lastOfCommand);

    /**
     * The end of what the handler has stored from earlier runs, which may lie beyond the point where reading starts.
     * The reader asks once, and stops if the leader's history does not reach that far.
     */
    default JournalPoint storedPoint() {
        return JournalPoint.START;
    }

    /** The exchange was restored or taken over here, and skips the sequences that lost events may have had. */
    default void onGap(final long nextSequence) {}
}
