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
 * Copies what a member has into an empty archive and an empty cluster folder, so that a node can start on them: the
 * journal, the newest snapshot, what the journal has grown by, then the log. In this order: the journal takes long, and
 * meanwhile the member may take snapshots and delete the log up to them; and what the journal has, the log then gives
 * as well. Confined to one thread.
 */
public final class MemberCopy {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberCopy.class);
    private static final int FORCE_ALL = 2;

    private final RecordingCopy recordings;
    private final List<MemberEndpoints> members;
    private final String localHost;
    private SnapshotList.Snapshot sourceSnapshot;
    private SnapshotList.Snapshot snapshot;
    private JournalCheck.End journal;
    private long journalStart;
    private long journalId = RecordingCopy.NEW;
    private long logId = RecordingCopy.NEW;
    private long logPosition;

    public MemberCopy(final RecordingCopy recordings, final List<MemberEndpoints> members, final String localHost) {
        this.recordings = recordings;
        this.members = members;
        this.localHost = localHost;
    }

    /**
     * Copies the journal, down to where the member's begins and up to what it has recorded, and the newest snapshot.
     *
     * @param sources gives the member to copy from as it is now; it is asked anew after each part that takes long.
     * @param isJournalWanted whether to copy the journal also if the log gives it anew from its start.
     * @throws IllegalStateException if something is missing or not whole.
     */
    public void copyJournalAndSnapshot(final Supplier<MemberState> sources, final boolean isJournalWanted) {
        MemberState source = sources.get();
        while (journalId == RecordingCopy.NEW && (isJournalWanted || newestSnapshot(source) != null)) {
            copyJournal(source, 0, Long.MAX_VALUE);
            source = sources.get();
        }
        sourceSnapshot = newestSnapshot(source);
        SnapshotHeaderReader.Point point = SnapshotHeaderReader.Point.START;
        if (sourceSnapshot != null) {
            point = copySnapshot(source);
            copyJournal(source, point.position(), Long.MAX_VALUE);
        }
        if (journalId != RecordingCopy.NEW) {
            final RecordingExtent copied = find(RecordingCopy.list(recordings.local()), journalId);
            try {
                journal = JournalCheck.run(recordings.local(), copied, point);
            } catch (final JournalException ex) {
                // A bad copy is not fatal: the caller can try another source.
                throw new IllegalStateException(ex.getMessage(), ex);
            }
            journalStart = copied.startPosition();
        }
    }

    /**
     * Copies the log, or what it has grown by since.
     *
     * @param source to copy from, which may be another member than before.
     * @throws IllegalStateException if it cannot be copied that far, or does not begin at the snapshot or before.
     */
    public void copyLog(final MemberState source, final long position) {
        long sourceId = RecordingCopy.NEW;
        for (final RecordingLog.Entry entry : source.entries()) {
            sourceId = entry.type == RecordingLog.ENTRY_TYPE_TERM ? entry.recordingId : sourceId;
        }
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
     * Writes the recording log and the term up to which the node does not vote. Only then is the copy a member's
     * folder.
     *
     * @param clusterDir the consensus module's folder, empty.
     * @param source that has the terms of the log that was copied.
     * @param votedTerm highest term in which this member may have voted.
     * @throws IOException if it cannot be written.
     */
    public void complete(final Path clusterDir, final MemberState source, final long votedTerm) throws IOException {
        try (RecordingLog log = new RecordingLog(clusterDir.toFile(), true)) {
            for (final RecordingLog.Entry entry : source.entries()) {
                if (entry.type == RecordingLog.ENTRY_TYPE_TERM && entry.termBaseLogPosition < logPosition) {
                    log.appendTerm(logId, entry.leadershipTermId, entry.termBaseLogPosition, entry.timestamp);
                }
            }
            enterSnapshot(log, source);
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
                final long end = frames.wholeUpTo(recording, recording.startPosition(), recording.stopPosition());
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

    /** Enters the snapshot that was copied, if one was, into a recording log. */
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

    /** The copied snapshot, with the ids of its recordings here; null if the member has none. */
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

    /** Copies the journal, or what it has grown by since, at least up to one position and at most to another. */
    private void copyJournal(final MemberState source, final long needed, final long most) {
        final AeronArchive remote = recordings.connect(control(source), localHost);
        try {
            final RecordingExtent recording = journalOf(RecordingCopy.list(remote));
            if (recording == null) {
                throw new IllegalStateException("member " + source.memberId() + " has no journal");
            }
            final long end = Math.min(most, remote.getMaxRecordedPosition(recording.recordingId()));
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

    /** Copies the newest snapshot and returns where it stands in the journal. */
    private SnapshotHeaderReader.Point copySnapshot(final MemberState source) {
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

    private static RecordingExtent find(final List<RecordingExtent> extents, final long recordingId) {
        return extents.stream()
                .filter(extent -> extent.recordingId() == recordingId)
                .findFirst()
                .orElse(null);
    }

    /** The journal's recording among others; null if it is not there. */
    public static RecordingExtent journalOf(final List<RecordingExtent> extents) {
        return extents.stream()
                .filter(extent -> extent.streamId() == JournalLayout.STREAM_ID
                        && extent.channel().startsWith("aeron:ipc"))
                .findFirst()
                .orElse(null);
    }
}
