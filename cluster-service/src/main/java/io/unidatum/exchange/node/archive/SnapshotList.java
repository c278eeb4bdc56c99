package io.unidatum.exchange.node.archive;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The snapshots that this node can start from and the recording of its Raft log, as listed in Aeron's recording log.
 * Immutable.
 *
 * @param snapshots the complete and valid snapshots, newest first.
 * @param logRecordingId the recording of the Raft log; -1 if there is none yet.
 * @param firstTermTime the start of the first recorded leadership term, in cluster time (ns); 0 if there is none.
 */
public record SnapshotList(List<Snapshot> snapshots, long logRecordingId, long firstTermTime) {
    private static final int CONSENSUS_MODULE = ConsensusModule.Configuration.SERVICE_ID;
    private static final int SERVICE = 0;

    /**
     * A snapshot: a recording of the consensus module's state and one of the service's at the same position of the log.
     *
     * @param logPosition the byte position at which it was taken.
     * @param time the cluster time at which it was taken, in ns.
     */
    public record Snapshot(long logPosition, long time, long moduleRecordingId, long serviceRecordingId) {}

    /**
     * Reads a node's recording log. Safe while the consensus module is writing to it.
     *
     * @return the list; empty if the node has never run.
     */
    public static SnapshotList read(final Path clusterDir) {
        if (!Files.exists(clusterDir.resolve(RecordingLog.RECORDING_LOG_FILE_NAME))) {
            return new SnapshotList(List.of(), -1, 0);
        }
        try (RecordingLog log = new RecordingLog(clusterDir.toFile(), false)) {
            return of(log.entries(), log.findLastTermRecordingId());
        }
    }

    /** Pairs the consensus module's and the service's entries of a recording log. */
    public static SnapshotList of(final List<RecordingLog.Entry> entries, final long logRecordingId) {
        // Use a map: the recording log only grows, and has tens of thousands of entries after a few years.
        final Map<Point, Long> services = new HashMap<>();
        for (final RecordingLog.Entry entry : entries) {
            if (isSnapshot(entry, SERVICE)) {
                services.put(Point.of(entry), entry.recordingId);
            }
        }
        final List<Snapshot> snapshots = new ArrayList<>();
        long firstTermTime = 0;
        for (final RecordingLog.Entry entry : entries) {
            if (entry.type == RecordingLog.ENTRY_TYPE_TERM && entry.isValid && firstTermTime == 0) {
                firstTermTime = entry.timestamp;
            }
            if (isSnapshot(entry, CONSENSUS_MODULE)) {
                final Long serviceRecordingId = services.get(Point.of(entry));
                if (serviceRecordingId != null) {
                    snapshots.add(
                            new Snapshot(entry.logPosition, entry.timestamp, entry.recordingId, serviceRecordingId));
                }
            }
        }
        snapshots.sort((a, b) -> Long.compare(b.logPosition(), a.logPosition()));
        return new SnapshotList(List.copyOf(snapshots), logRecordingId, firstTermTime);
    }

    /** The newest snapshot; null if there is none. */
    public Snapshot newest() {
        return snapshots.isEmpty() ? null : snapshots.get(0);
    }

    /** The snapshot before the newest, up to which everything can be trimmed; null if there are fewer than two. */
    public Snapshot secondNewest() {
        return snapshots.size() < 2 ? null : snapshots.get(1);
    }

    /** The term and log position of a snapshot. */
    private record Point(long term, long logPosition) {
        static Point of(final RecordingLog.Entry entry) {
            return new Point(entry.leadershipTermId, entry.logPosition);
        }
    }

    private static boolean isSnapshot(final RecordingLog.Entry entry, final int serviceId) {
        return entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.isValid && entry.serviceId == serviceId;
    }
}
