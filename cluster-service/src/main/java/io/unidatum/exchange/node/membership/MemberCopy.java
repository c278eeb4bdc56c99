package io.unidatum.exchange.node.membership;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.unidatum.exchange.node.archive.RecordedFrames;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.node.archive.SnapshotHeaderReader;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.journal.JournalCheck;
import io.unidatum.exchange.node.journal.JournalException;
import io.unidatum.exchange.protocol.JournalLayout;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a member's data into an empty archive and cluster folder, so that a node can start from them. Confined to one
 * thread.
 *
 * <p>The order is: the journal, the newest snapshot, the journal's new tail, then the log. The journal comes first
 * because it takes longest, and meanwhile the source may take snapshots and trim its log. The log comes last so that it
 * covers every event in the copied journal.
 */
public final class MemberCopy {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberCopy.class);
    private static final int FORCE_ALL = 2;

    private final RecordingCopy recordings;
    private final List<MemberEndpoints> members;
    private final String localHost;
    private SnapshotList.Snapshot sourceSnapshot;
    private SnapshotList.Snapshot snapshot;

    /** The member from which the snapshot was copied; null if none was. Another member may lack that snapshot. */
    private MemberState snapshotOwner;

    private JournalCheck.End journal;
    private long journalStart;
    private long journalId = RecordingCopy.NEW;
    private long logId = RecordingCopy.NEW;
    private long logPosition;
    private Present present = Present.NOTHING;

    /**
     * What an earlier copy has already fetched and checked. Its files are not read, and need not be there.
     *
     * @param journalEnd the position from which the journal is extended.
     * @param snapshot the snapshot to keep, with local recording ids; null to copy the source's newest.
     * @param point a point that the extended journal must contain if the snapshot is kept.
     */
    public record Present(
            long journalId,
            long journalEnd,
            long logId,
            SnapshotList.Snapshot snapshot,
            SnapshotHeaderReader.Point point) {
        static final Present NOTHING =
                new Present(RecordingCopy.NEW, 0, RecordingCopy.NEW, null, SnapshotHeaderReader.Point.START);
    }

    public MemberCopy(final RecordingCopy recordings, final List<MemberEndpoints> members, final String localHost) {
        this.recordings = recordings;
        this.members = members;
        this.localHost = localHost;
    }

    /** Makes the following steps extend an earlier copy. */
    public void continueFrom(final Present earlier) {
        present = earlier;
        journalId = earlier.journalId();
        logId = earlier.logId();
        snapshot = earlier.snapshot();
    }

    /**
     * Copies the source's entire journal and its newest snapshot.
     *
     * @param sources supplies the source's current state; it is called again after each long step.
     * @param isJournalWanted whether to copy the journal even if all of it can be regenerated from the log.
     * @throws IllegalStateException if data is missing or corrupt.
     */
    public void copyJournalAndSnapshot(final Supplier<MemberState> sources, final boolean isJournalWanted) {
        MemberState source = sources.get();
        if (isJournalWanted || newestSnapshot(source) != null) {
            copyJournal(source, 0, Long.MAX_VALUE);
            source = sources.get();
        }
        sourceSnapshot = newestSnapshot(source);
        SnapshotHeaderReader.Point point = present.point();
        if (sourceSnapshot != null && present.snapshot() == null) {
            point = copySnapshot(source);
            copyJournal(source, point.position(), Long.MAX_VALUE);
        }
        if (journalId != RecordingCopy.NEW) {
            final RecordingExtent copied = find(RecordingCopy.list(recordings.local()), journalId);
            try {
                journal = JournalCheck.run(
                        recordings.local(), copied.within(present.journalEnd(), Long.MAX_VALUE), point);
            } catch (final JournalException ex) {
                // A bad copy is not fatal: the caller can try another source.
                throw new IllegalStateException(ex.getMessage(), ex);
            }
            journalStart = copied.startPosition();
        }
    }

    /**
     * Copies the log up to a position, extending any earlier copy.
     *
     * @param source the member to copy from, which may differ between calls.
     * @throws IllegalStateException if the copy does not reach the position, or starts after the snapshot.
     */
    public void copyLog(final MemberState source, final long position) {
        final long sourceId = logIdOf(source);
        if (sourceId == RecordingCopy.NEW) {
            throw new IllegalStateException("member " + source.memberId() + " has no log");
        }
        logId = recordings.copy(control(source), sourceId, logId, position);
        logPosition = position;
        final long start = recordings.local().getStartPosition(logId);
        if (start > (snapshot == null ? 0 : snapshot.logPosition())) {
            throw new IllegalStateException(
                    "member " + source.memberId() + " has taken snapshots since, and its log begins at " + start
                            + " now, after the snapshot that was copied");
        }
        LOGGER.info("copied: what=log from=member-{} to={}", source.memberId(), position);
    }

    /**
     * Writes the recording log and the last voted term, which turns the copy into a usable data folder.
     *
     * @param clusterDir the consensus module's folder, which must be empty.
     * @param source the member whose terms describe the copied log.
     * @param votedTerm the highest term in which this member may have voted. It will vote only in later terms.
     * @throws IOException if a file cannot be written.
     */
    public void complete(final Path clusterDir, final MemberState source, final long votedTerm) throws IOException {
        try (RecordingLog log = new RecordingLog(clusterDir.toFile(), true)) {
            for (final RecordingLog.Entry entry : source.entries()) {
                if (entry.type == RecordingLog.ENTRY_TYPE_TERM && entry.termBaseLogPosition < logPosition) {
                    log.appendTerm(logId, entry.leadershipTermId, entry.termBaseLogPosition, entry.timestamp);
                }
            }
            enterSnapshot(log, snapshotOwner == null ? source : snapshotOwner);
            log.force(FORCE_ALL);
        }
        try (NodeStateFile state = new NodeStateFile(clusterDir.toFile(), true, FORCE_ALL)) {
            state.updateCandidateTermId(votedTerm, logPosition, System.currentTimeMillis());
        }
    }

    /**
     * Reads the log, the snapshot and the terms of a complete copy back from their files. The journal was checked when
     * it was copied.
     *
     * @throws IllegalStateException if the copy is damaged.
     */
    void verify(final Path archiveDir, final Path clusterDir) throws IOException {
        final RecordedFrames frames = new RecordedFrames(archiveDir);
        for (final RecordingExtent recording : RecordingCopy.list(recordings.local())) {
            if (!recording.isJournal()) {
                final long end = frames.intactUpTo(recording, recording.startPosition(), recording.stopPosition());
                if (end != recording.stopPosition()) {
                    throw new IllegalStateException("the copy has a bad frame in " + recording.file(archiveDir, end));
                }
            }
        }
        if (!new RecordingLogCheck(clusterDir).isIntact(true, true)) {
            throw new IllegalStateException("the copied table of terms is incomplete");
        }
    }

    /** Adds a member's newest snapshot to an earlier copy, and the journal up to that snapshot and no further. */
    public void copyNewerSnapshot(final MemberState source) {
        final RecordingExtent copied = journalOf(RecordingCopy.list(recordings.local()));
        journalId = copied == null ? RecordingCopy.NEW : copied.recordingId();
        sourceSnapshot = newestSnapshot(source);
        final long position = copySnapshot(source).position();
        copyJournal(source, position, position);
    }

    /** Appends the copied snapshot, if any, to a recording log. */
    public void enterSnapshot(final RecordingLog log, final MemberState source) {
        for (final RecordingLog.Entry entry : source.entries()) {
            if (isCopied(entry)) {
                log.appendSnapshot(
                        entry.serviceId < 0 ? snapshot.moduleRecordingId() : snapshot.serviceRecordingId(),
                        entry.leadershipTermId,
                        entry.termBaseLogPosition,
                        entry.logPosition,
                        entry.timestamp,
                        entry.serviceId);
            }
        }
    }

    /** The position, in bytes, up to which the log has been copied. */
    public long logPosition() {
        return logPosition;
    }

    /** The copied snapshot with its local recording ids; null if the source has none. */
    public SnapshotList.Snapshot snapshot() {
        return snapshot;
    }

    /** The end of the journal that was copied and checked; null if none was. */
    public JournalCheck.End journal() {
        return journal;
    }

    /** The position at which the copied journal begins, in bytes. */
    public long journalStart() {
        return journalStart;
    }

    /**
     * Copies the source's journal, or extends an earlier copy, up to position {@code max}. Fails if the copy would end
     * before position {@code needed}.
     */
    private void copyJournal(final MemberState source, final long needed, final long max) {
        final AeronArchive remote = recordings.connect(control(source), localHost);
        try {
            final RecordingExtent recording = journalOf(RecordingCopy.list(remote));
            if (recording == null) {
                throw new IllegalStateException("member " + source.memberId() + " has no journal");
            }
            final long end = Math.min(max, remote.getMaxRecordedPosition(recording.recordingId()));
            if (end < needed) {
                throw new IllegalStateException("the journal of member " + source.memberId() + " ends at " + end
                        + ", before its snapshot, which is at " + needed);
            }
            journalId = recordings.copy(control(source), recording.recordingId(), journalId, end);
            LOGGER.info("copied: what=journal from=member-{} end={}", source.memberId(), end);
        } finally {
            CloseHelper.quietClose(remote);
        }
    }

    /** Copies the newest snapshot and returns its point in the journal. */
    private SnapshotHeaderReader.Point copySnapshot(final MemberState source) {
        snapshotOwner = source;
        final AeronArchive remote = recordings.connect(control(source), localHost);
        try {
            final List<RecordingExtent> extents = RecordingCopy.list(remote);
            snapshot = new SnapshotList.Snapshot(
                    sourceSnapshot.logPosition(),
                    sourceSnapshot.time(),
                    copyWhole(source, extents, sourceSnapshot.moduleRecordingId()),
                    copyWhole(source, extents, sourceSnapshot.serviceRecordingId()));
        } finally {
            CloseHelper.quietClose(remote);
        }
        final SnapshotHeaderReader.Point point = SnapshotHeaderReader.point(
                recordings.local(), find(RecordingCopy.list(recordings.local()), snapshot.serviceRecordingId()));
        if (point == null) {
            throw new IllegalStateException("the snapshot at log position " + snapshot.logPosition() + " of member "
                    + source.memberId() + " cannot be read");
        }
        return point;
    }

    private static SnapshotList.Snapshot newestSnapshot(final MemberState source) {
        return SnapshotList.of(source.entries(), -1).newest();
    }

    private long copyWhole(final MemberState source, final List<RecordingExtent> extents, final long recordingId) {
        final RecordingExtent extent = find(extents, recordingId);
        if (extent == null || extent.isActive()) {
            throw new IllegalStateException(
                    "the snapshot of member " + source.memberId() + " is incomplete: recording " + recordingId);
        }
        LOGGER.info(
                "copying: what=snapshot from=member-{} logPosition={} bytes={}",
                source.memberId(),
                sourceSnapshot.logPosition(),
                extent.stopPosition());
        return recordings.copy(control(source), recordingId, RecordingCopy.NEW, extent.stopPosition());
    }

    private boolean isCopied(final RecordingLog.Entry entry) {
        return snapshot != null
                && entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT
                && entry.logPosition == snapshot.logPosition();
    }

    private String control(final MemberState member) {
        return members.get(member.memberId()).archiveControl();
    }

    /** Returns the id of a member's log recording, or {@link RecordingCopy#NEW} if it has none. */
    public static long logIdOf(final MemberState member) {
        long id = RecordingCopy.NEW;
        for (final RecordingLog.Entry entry : member.entries()) {
            id = entry.type == RecordingLog.ENTRY_TYPE_TERM ? entry.recordingId : id;
        }
        return id;
    }

    /** Returns a recording from a list, or null if it is not there. */
    public static RecordingExtent find(final List<RecordingExtent> extents, final long recordingId) {
        return extents.stream()
                .filter(extent -> extent.recordingId() == recordingId)
                .findFirst()
                .orElse(null);
    }

    /** Returns the journal's recording from a list, or null if there is none. */
    public static RecordingExtent journalOf(final List<RecordingExtent> extents) {
        return extents.stream()
                .filter(extent -> extent.streamId() == JournalLayout.STREAM_ID
                        && extent.channel().startsWith("aeron:ipc"))
                .findFirst()
                .orElse(null);
    }
}
