package io.unidatum.exchange.node.membership;

import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.node.archive.SnapshotHeaderReader;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.journal.JournalCheck;
import io.unidatum.exchange.node.journal.JournalException;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.nio.file.Files;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mends a node's journal that ends before the snapshot the node starts from, or has lost files: what is missing is
 * copied from another member before the service starts. Without a snapshot the log gives the whole journal anew, and
 * nothing is to be done. Confined to one thread but for {@link #cancel()}.
 */
final class JournalRepair {
    private static final Logger LOGGER = LoggerFactory.getLogger(JournalRepair.class);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final LocalMember self;
    private final Consumer<String> onState;
    private volatile boolean isCancelled;

    /**
     * Constructs it.
     *
     * @param onState takes what it is doing, for people; empty once it is done.
     */
    JournalRepair(final LocalMember self, final Consumer<String> onState) {
        this.self = self;
        this.onState = onState;
    }

    /** Asks the archive whether the journal fails to reach the newest snapshot. */
    boolean isNeeded() {
        if (self.members().size() == 1 || newestSnapshot() == null) {
            return false;
        }
        try (RecordingCopy recordings = new RecordingCopy(self.aeronDirectoryName(), () -> isCancelled)) {
            final SnapshotHeaderReader.Point point = snapshotPoint(recordings.local());
            return point != null
                    && !isWhole(MemberCopy.journalOf(RecordingCopy.list(recordings.local())), point.position());
        }
    }

    /**
     * Copies what is missing, trying one member after the other until it is there.
     *
     * @throws CancellationException if it was cancelled.
     */
    void repair() {
        final PeerStates peers = PeerStates.ofOthers(self.members(), self.memberId());
        while (true) {
            onState.accept("this node's journal ends before its snapshot: looking for a member that has it");
            for (final MemberEndpoints member : self.members()) {
                if (member.memberId() != self.memberId() && isUp(member, peers) && repairFrom(member)) {
                    onState.accept("");
                    return;
                }
            }
            pause();
        }
    }

    /** Ends the waiting and the copying. Any thread. */
    void cancel() {
        isCancelled = true;
    }

    /** The archive of a member that is down takes 10 s to time out, and the quorum may need this node. */
    private static boolean isUp(final MemberEndpoints member, final PeerStates peers) {
        final boolean isUp = peers.ask(member) != null;
        if (!isUp) {
            LOGGER.warn(
                    "the journal could not be copied from member {}: no answer at {}",
                    member.memberId(),
                    member.status());
        }
        return isUp;
    }

    private boolean repairFrom(final MemberEndpoints member) {
        onState.accept("this node's journal ends before its snapshot: copying it from member " + member.memberId());
        try (RecordingCopy recordings = new RecordingCopy(self.aeronDirectoryName(), () -> isCancelled);
                AeronArchive remote = recordings.connect(
                        member.archiveControl(), self.endpoints().host())) {
            copy(recordings, remote, member);
            return true;
        } catch (final CancellationException ex) {
            throw ex;
        } catch (final AeronException | IllegalStateException ex) {
            LOGGER.warn("the journal could not be copied from member {}: {}", member.memberId(), ex.getMessage());
            return false;
        }
    }

    private void copy(final RecordingCopy recordings, final AeronArchive remote, final MemberEndpoints member) {
        final AeronArchive local = recordings.local();
        final SnapshotHeaderReader.Point point = snapshotPoint(local);
        final RecordingExtent source = MemberCopy.journalOf(RecordingCopy.list(remote));
        if (source == null || source.startPosition() > point.position()) {
            throw new IllegalStateException("it has no journal from position " + point.position() + " on");
        }
        final long end = remote.getMaxRecordedPosition(source.recordingId());
        if (end < point.position()) {
            throw new IllegalStateException("its journal ends at position " + end + ", before " + point.position());
        }
        RecordingExtent own = MemberCopy.journalOf(RecordingCopy.list(local));
        if (own != null && !isExtensible(own, source)) {
            LOGGER.info("copying the whole journal again: start={} stop={}", own.startPosition(), own.stopPosition());
            recordings.discard(own.recordingId());
            own = null;
        }
        final long copyId = recordings.copy(
                member.archiveControl(),
                source.recordingId(),
                own == null ? RecordingCopy.NEW : own.recordingId(),
                end);
        check(recordings, copyId, point);
        LOGGER.info(
                "journal repaired: from=member-{} start={} end={} snapshotPosition={}",
                member.memberId(),
                own == null ? source.startPosition() : own.startPosition(),
                end,
                point.position());
    }

    /** What does not fit together is deleted, so that the next attempt copies it whole. */
    private static void check(
            final RecordingCopy recordings, final long copyId, final SnapshotHeaderReader.Point point) {
        try {
            JournalCheck.run(recordings.local(), MemberCopy.journalOf(RecordingCopy.list(recordings.local())), point);
        } catch (final JournalException ex) {
            recordings.discard(copyId);
            throw ex;
        }
    }

    private boolean isExtensible(final RecordingExtent own, final RecordingExtent source) {
        return own.stopPosition() > own.startPosition()
                && own.stopPosition() >= source.startPosition()
                && hasFiles(own, own.stopPosition());
    }

    private boolean isWhole(final RecordingExtent journal, final long position) {
        return journal != null
                && journal.startPosition() <= position
                && journal.stopPosition() >= position
                && hasFiles(journal, journal.stopPosition());
    }

    private boolean hasFiles(final RecordingExtent recording, final long end) {
        for (long base = recording.segmentBase(recording.startPosition());
                base < end;
                base += recording.segmentLength()) {
            if (!Files.exists(recording.file(self.archiveDir(), base))) {
                return false;
            }
        }
        return true;
    }

    private SnapshotList.Snapshot newestSnapshot() {
        return SnapshotList.read(self.clusterDir()).newest();
    }

    private SnapshotHeaderReader.Point snapshotPoint(final AeronArchive local) {
        final long recordingId = newestSnapshot().serviceRecordingId();
        return RecordingCopy.list(local).stream()
                .filter(recording -> recording.recordingId() == recordingId)
                .findFirst()
                .map(recording -> SnapshotHeaderReader.point(local, recording))
                .orElse(null);
    }

    private void pause() {
        final long deadlineNs = System.nanoTime() + RETRY_NS;
        while (System.nanoTime() - deadlineNs < 0) {
            if (isCancelled) {
                throw new CancellationException("the node is being closed");
            }
            LockSupport.parkNanos(STEP_NS);
        }
    }
}
