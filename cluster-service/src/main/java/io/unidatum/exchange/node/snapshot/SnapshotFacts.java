package io.unidatum.exchange.node.snapshot;

/**
 * Statistics of the node's snapshots since start-up. The fields that describe the last snapshot are 0 if none was
 * taken.
 *
 * @param count the number of snapshots entered in the recording log.
 * @param nanoTime the monotonic time of the last snapshot, or of start-up, so that the age also reveals a node that
 *     never takes one.
 * @param pauseNs the time for which the last snapshot suspended the log.
 * @param logPosition the position of the last snapshot, which may be the one that the node started from.
 * @param journalPosition the end of the journal at that position.
 * @param stateHash the hash of the whole state at that position.
 * @param encodingVersion the version in use at that position.
 */
public record SnapshotFacts(
        long count,
        long nanoTime,
        long pauseNs,
        long longestPauseNs,
        boolean inProgress,
        long logPosition,
        long sequence,
        long journalPosition,
        long stateHash,
        int encodingVersion) {
    /** The value before the service has started. */
    public static final SnapshotFacts NONE = new SnapshotFacts(0, 0, 0, 0, false, 0, 0, 0, 0, 0);
}
