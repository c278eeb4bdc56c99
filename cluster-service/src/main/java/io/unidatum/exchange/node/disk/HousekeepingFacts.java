package io.unidatum.exchange.node.disk;

import java.nio.file.Path;

/**
 * What a node's housekeeping has seen last. Immutable.
 *
 * @param snapshotTime of the newest of them, cluster time, ns; 0 if there is none.
 * @param logStart position of the cluster's log at which this node's copy begins; bytes.
 * @param journalStart position at which this node's journal begins; bytes.
 * @param diskLimitBytes that they may take.
 * @param damagedFile null if none is known.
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
        Path damagedFile) {
    /** Before the first look. */
    public static final HousekeepingFacts NONE = new HousekeepingFacts(0, 0, 0, 0, 0, 0, false, true, null);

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
                file);
    }
}
