package io.unidatum.exchange.node.disk;

import java.nio.file.Path;

/**
 * The results of the latest housekeeping round. Immutable.
 *
 * @param snapshotTime the cluster time of the newest snapshot in ns; 0 if there is none.
 * @param logStart the byte position at which this node's Raft log begins.
 * @param journalStart the byte position at which this node's journal begins.
 * @param diskLimitBytes the maximum size of the node's files.
 * @param damagedFile a file known to be damaged, or null.
 * @param snapshotMismatches the number of members whose snapshot differs from this node's at the same position.
 */
public record HousekeepingFacts(
        int snapshots,
        long snapshotTime,
        long logStart,
        long journalStart,
        long diskUsedBytes,
        long diskLimitBytes,
        boolean scarce,
        boolean snapshotRoom,
        Path damagedFile,
        int snapshotMismatches) {
    /** The value before the first round. */
    public static final HousekeepingFacts NONE = new HousekeepingFacts(0, 0, 0, 0, 0, 0, false, true, null, 0);

    HousekeepingFacts withDamagedFile(final Path file) {
        return new HousekeepingFacts(
                snapshots,
                snapshotTime,
                logStart,
                journalStart,
                diskUsedBytes,
                diskLimitBytes,
                scarce,
                snapshotRoom,
                file,
                snapshotMismatches);
    }
}
