package io.unidatum.exchange.node.disk;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.node.archive.SnapshotHeaderReader;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.membership.MemberCopy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes obsolete data from this node's archive: the log before the second-newest snapshot, the journal before both
 * that snapshot and the retention floor, and older snapshots. The log and journal are trimmed one segment file at a
 * time. Segments that an active replay needs are kept. Confined to one thread.
 */
public final class Trimmer {
    private static final Logger LOGGER = LoggerFactory.getLogger(Trimmer.class);
    private static final int MODULE_STREAM_ID = ConsensusModule.Configuration.SNAPSHOT_STREAM_ID_DEFAULT;
    private static final int SERVICE_STREAM_ID = ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT;

    private final Map<Long, Long> journalPositions = new HashMap<>();
    private final AeronArchive archive;
    private List<RecordingExtent> recordings = List.of();
    private String refusal = "";

    public Trimmer(final AeronArchive archive) {
        this.archive = archive;
    }

    /** Refreshes and returns the list of recordings, in ascending order of id. */
    public List<RecordingExtent> list() {
        recordings = RecordingCopy.list(archive);
        return recordings;
    }

    /** The log's recording as of the last {@link #list()}; null if there is none. */
    RecordingExtent log(final SnapshotList snapshots) {
        return find(snapshots.logRecordingId());
    }

    /** The journal's recording as of the last {@link #list()}; null if there is none. */
    RecordingExtent journal() {
        return MemberCopy.journalOf(recordings);
    }

    /** The size of a snapshot in bytes, as of the last {@link #list()}; 0 for null. */
    long bytes(final SnapshotList.Snapshot snapshot) {
        long bytes = 0;
        if (snapshot != null) {
            for (final RecordingExtent recording : recordings) {
                if (recording.recordingId() == snapshot.moduleRecordingId()
                        || recording.recordingId() == snapshot.serviceRecordingId()) {
                    bytes += recording.stopPosition() - recording.startPosition();
                }
            }
        }
        return bytes;
    }

    /**
     * Deletes obsolete segments and snapshots. Call {@link #list()} first.
     *
     * @param floorPosition the position below which no consumer needs the journal.
     * @param keptLogPosition the position from which the log is kept even if no snapshot needs it.
     * @return whether anything was deleted.
     */
    public boolean trim(final SnapshotList snapshots, final long floorPosition, final long keptLogPosition) {
        final long lastKept = lastKept(floorPosition);
        final SnapshotList.Snapshot second = snapshots.secondNewest();
        if (second == null) {
            return false;
        }
        boolean isDone = purgeOldSnapshots(snapshots.newest(), second);
        final RecordingExtent log = log(snapshots);
        if (log != null) {
            isDone |= purgeSegments("log", log, Math.min(second.logPosition(), keptLogPosition));
        }
        final RecordingExtent journal = journal();
        if (journal != null && journal.segmentBase(lastKept) > journal.startPosition()) {
            final long needed = journalPosition(second.serviceRecordingId());
            isDone |= purgeSegments("journal", journal, Math.min(lastKept, needed));
        }
        return isDone;
    }

    /**
     * Returns the journal position that trimming must preserve. It lies in the frame that ends at the retention floor,
     * because a consumer that starts at the floor verifies that frame's hash.
     */
    private static long lastKept(final long floorPosition) {
        return Math.max(0, floorPosition - 1);
    }

    /** Whether more of the journal could be trimmed if there were newer snapshots. */
    boolean waitsForSnapshots(final SnapshotList snapshots, final long floorPosition) {
        final RecordingExtent journal = journal();
        final long lastKept = lastKept(floorPosition);
        if (journal == null || journal.segmentBase(lastKept) <= journal.startPosition()) {
            return false;
        }
        final SnapshotList.Snapshot second = snapshots.secondNewest();
        return second == null
                || journal.segmentBase(journalPosition(second.serviceRecordingId())) < journal.segmentBase(lastKept);
    }

    private boolean purgeSegments(final String what, final RecordingExtent recording, final long position) {
        final long target = recording.segmentBase(position);
        final long oldStart = recording.startPosition();
        long start = oldStart;
        try {
            // Purge one segment at a time, so that an active replay does not retain segments it has already passed.
            for (long next = recording.segmentBase(start) + recording.segmentLength();
                    next <= target;
                    next += recording.segmentLength()) {
                archive.purgeSegments(recording.recordingId(), next);
                start = next;
            }
        } catch (final ArchiveException ex) {
            refused(what, ex);
        }
        if (start > oldStart) {
            LOGGER.info(
                    "trimmed: what={} recordingId={} from={} to={}", what, recording.recordingId(), oldStart, start);
        }
        return start > oldStart;
    }

    /**
     * Deletes snapshots older than these two. One that is still being written, or is not yet in the recording log, has
     * a higher recording id and is therefore kept.
     */
    private boolean purgeOldSnapshots(final SnapshotList.Snapshot newest, final SnapshotList.Snapshot second) {
        final long firstModule = Math.min(newest.moduleRecordingId(), second.moduleRecordingId());
        final long firstService = Math.min(newest.serviceRecordingId(), second.serviceRecordingId());
        boolean isDone = false;
        for (final RecordingExtent recording : recordings) {
            final boolean isOld = recording.streamId() == MODULE_STREAM_ID && recording.recordingId() < firstModule
                    || recording.streamId() == SERVICE_STREAM_ID && recording.recordingId() < firstService;
            if (isOld && !recording.isActive()) {
                try {
                    archive.purgeRecording(recording.recordingId());
                    journalPositions.remove(recording.recordingId());
                    LOGGER.info("trimmed: what=snapshot recordingId={}", recording.recordingId());
                    isDone = true;
                } catch (final ArchiveException ex) {
                    refused("snapshot", ex);
                }
            }
        }
        return isDone;
    }

    /** Logs a deletion that was blocked by a replay or an unfinished deletion. The next round retries it. */
    private void refused(final String what, final ArchiveException ex) {
        final String message = String.valueOf(ex.getMessage());
        if (!message.equals(refusal)) {
            refusal = message;
            LOGGER.info("not trimmed yet: what={} reason=\"{}\"", what, message);
        }
    }

    private long journalPosition(final long serviceRecordingId) {
        return journalPositions.computeIfAbsent(
                serviceRecordingId, id -> SnapshotHeaderReader.journalPosition(archive, find(id)));
    }

    private RecordingExtent find(final long recordingId) {
        for (final RecordingExtent recording : recordings) {
            if (recording.recordingId() == recordingId) {
                return recording;
            }
        }
        return null;
    }
}
