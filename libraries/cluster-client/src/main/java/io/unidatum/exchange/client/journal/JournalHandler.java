package io.unidatum.exchange.client.journal;

import org.agrona.DirectBuffer;

/**
 * Receives journal events in sequence, exactly once per reader, on the reader's thread. An exception stops the reader;
 * to recover, start a new one from the handler's own position.
 *
 * <p>Commands and frames end independently: a frame may hold many commands, and a large command spans several frames.
 * A duty cycle of the reader delivers whole frames.
 */
public interface JournalHandler {
    /**
     * Handles one event.
     *
     * @param time cluster time of the command that caused it, ns.
     * @param templateId the event's SBE template id; ignore unknown ids.
     * @param buffer holds the event, valid during the call only.
     * @param offset of its fixed block: wrap a decoder here.
     * @param blockLength of the fixed block in bytes.
     */
    void onEvent(
            long sequence, long time, int templateId, DirectBuffer buffer, int offset, int blockLength, int version);

    /**
     * Called after the last event of each command. The events up to here form a consistent state, but a reader cannot
     * necessarily resume here.
     */
    default void onCommandEnd(final long lastSequence) {}

    /**
     * Called after a frame's events, and after {@link #onCommandEnd} if the last of them ends a command. The arguments
     * form the {@link JournalPoint} to resume from.
     *
     * @param lastSequence of the frame's last event.
     */
    default void onFrameEnd(final long lastSequence, final long position, final long chainHash) {}

    /**
     * Whether the handler has no room for another frame. The reader asks before each one, and leaves it for a later
     * duty cycle, so a handler can stop at the frame of its choice.
     */
    default boolean isFull() {
        return false;
    }

    /**
     * Returns the point up to which the handler stored data in earlier runs, which may be after the start point. The
     * reader calls this once, and stops if the leader's history ends before that point.
     */
    default JournalPoint storedPoint() {
        return JournalPoint.START;
    }

    /**
     * Called for each frame that has no event to deliver, while the reader searches for a start point without a
     * position. If that point lies in a gap, the last call names the last event before the gap.
     */
    default void onPassedOver(final long lastSequence) {}

    /** Called where a restore or site takeover skipped sequence numbers that lost events may have used. */
    default void onGap(final long nextSequence) {}
}
