package io.unidatum.exchange.runtime.health;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.Map;
import java.util.Objects;

/**
 * The health of a cluster node. Positions are in bytes. A standby responds at the same address with only a few of these
 * fields.
 *
 * @param error the cause of the node's failure; null if it has not failed.
 * @param joining the progress while the node waits for or copies data; null once it has joined.
 * @param factsAgeMs the time since the state machine's last report.
 * @param restoredSequence the last sequence of the backup that the node was restored from; otherwise null.
 */
public record NodeHealth(
        @JsonUnwrapped Diagnosis diagnosis,
        String error,
        int memberId,
        String version,
        String joining,
        String role,
        @JsonUnwrapped Consensus consensus,
        @JsonUnwrapped Journal journal,
        @JsonUnwrapped Trading trading,
        @JsonUnwrapped Flow flow,
        @JsonUnwrapped Snapshot snapshot,
        Integer encodingVersion,
        Integer knownEncodingVersion,
        @JsonUnwrapped Disk disk,
        long factsAgeMs,
        Long restoredSequence)
        implements DiagnosedHealth {
    /** The state of elections and of the Raft log. {@code leaderId} is null unless the node is active in a term. */
    public record Consensus(
            Integer leaderId,
            boolean election,
            String electionState,
            long elections,
            long lastElectionMs,
            Long term,
            long commitPosition,
            long servicePosition) {}

    /** The end of the event journal. {@code clusterTime} is in ns. */
    public record Journal(
            Long lastSequence,
            String chainHash,
            Long journalPosition,
            long recordedPosition,
            boolean journalLive,
            long clusterTime) {}

    /** Orders and trades since the node's start, and the size of the state. {@code capacity} may be null. */
    public record Trading(long orders, long trades, int openOrders, Resources capacity) {}

    /** The limit and usage of each resource, by its label. */
    public record Resources(Map<String, Long> limits, Map<String, Long> usage, int markets, boolean volumeTiers) {}

    /** Statistics on client sessions and back pressure, and the node's clock. */
    public record Flow(
            int sessions,
            long egressDropped,
            long journalLagBytes,
            long journalBackPressured,
            long egressBackPressured,
            long clockSkewMs,
            String clock) {}

    /**
     * Snapshots since the node's start. Position, sequence, hash and version describe the latest that it has
     * written or loaded, and may be null.
     */
    public record Snapshot(
            Long snapshots,
            double snapshotPauseMs,
            double longestSnapshotPauseMs,
            boolean snapshotInProgress,
            Long snapshotAgeSeconds,
            Long snapshotPosition,
            Long snapshotSequence,
            String snapshotHash,
            Integer snapshotEncodingVersion) {}

    /** The node's files and their retention. */
    public record Disk(
            Long snapshotAgeMs,
            int snapshotsKept,
            long floorSequence,
            long floorPosition,
            long journalHeldBytes,
            long journalStart,
            Long logStart,
            Long diskUsedBytes,
            long diskLimitBytes,
            boolean diskScarce,
            Boolean snapshotRoom,
            boolean orderEntrySuspended,
            String damagedFile,
            boolean damaged,
            int snapshotMismatches) {
        /** Whether the node reports that it lacks disk space for a snapshot. A standby reports nothing. */
        public boolean lacksSnapshotRoom() {
            return Boolean.FALSE.equals(snapshotRoom);
        }
    }

    /** Whether the node claims to lead. A partitioned leader may not know that it has been replaced. */
    public boolean isLeader() {
        return "LEADER".equals(role);
    }

    public long termOr(final long ifMissing) {
        return Objects.requireNonNullElse(consensus.term, ifMissing);
    }

    public long lastSequenceOr(final long ifMissing) {
        return Objects.requireNonNullElse(journal.lastSequence, ifMissing);
    }

    public long logStartOr(final long ifMissing) {
        return Objects.requireNonNullElse(disk.logStart, ifMissing);
    }
}
