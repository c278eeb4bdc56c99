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
import io.unidatum.exchange.runtime.Unchecked;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs a journal that has missing files or ends before the node's newest snapshot, by copying from another member
 * before the service starts. Without a snapshot no repair is needed, because replaying the log regenerates the whole
 * journal. The old journal is deleted only after its replacement has been verified. Confined to one thread, except for
 * {@link #cancel()}.
 */
final class JournalRepair {
    private static final Logger LOGGER = LoggerFactory.getLogger(JournalRepair.class);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final LocalMember self;
    private final Consumer<String> onState;
    private volatile boolean isCancelled;
    private boolean hasExtensionFailed;

    /**
     * Creates the repair task.
     *
     * @param onState receives progress messages for the operator, and an empty string on completion.
     */
    JournalRepair(final LocalMember self, final Consumer<String> onState) {
        this.self = self;
        this.onState = onState;
    }

    /** Whether the journal has missing files or does not cover the newest snapshot's position. */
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
     * Copies the missing data, trying each member in turn until one succeeds.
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

    /** Cancels any waiting or copying. Thread safe. */
    void cancel() {
        isCancelled = true;
    }

    /**
     * Probes the status port first. Connecting to a dead member's archive takes 10 s to time out, and the quorum may
     * need this node.
     */
    private static boolean isUp(final MemberEndpoints member, final PeerStates peers) {
        final boolean isUp = peers.query(member) != null;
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
        } catch (final AeronException | IllegalStateException | JournalException ex) {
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
        final List<RecordingExtent> journals = journals(local);
        // Any journal but the first is an unfinished replacement.
        journals.stream().skip(1).forEach(unfinished -> recordings.discard(unfinished.recordingId()));
        final RecordingExtent own = MemberCopy.journalOf(journals);
        final boolean isExtended = own != null && !hasExtensionFailed && isExtensible(own, source);
        awaitRoom(end - (isExtended ? own.stopPosition() : source.startPosition()));
        final long copyId = recordings.copy(
                member.archiveControl(), source.recordingId(), isExtended ? own.recordingId() : RecordingCopy.NEW, end);
        final RecordingExtent copy = journals(local).stream()
                .filter(journal -> journal.recordingId() == copyId)
                .findFirst()
                .orElseThrow();
        try {
            JournalCheck.run(local, copy, point);
        } catch (final JournalException ex) {
            if (isExtended) {
                // The copied extension does not match the local journal, so the next attempt copies the whole journal.
                hasExtensionFailed = true;
                local.truncateRecording(copyId, own.stopPosition());
            } else {
                recordings.discard(copyId);
            }
            throw ex;
        }
        if (own != null && !isExtended) {
            recordings.discard(own.recordingId());
        }
        LOGGER.info(
                "journal repaired: from=member-{} start={} end={} snapshotPosition={}",
                member.memberId(),
                copy.startPosition(),
                end,
                point.position());
    }

    private static List<RecordingExtent> journals(final AeronArchive archive) {
        return RecordingCopy.list(archive).stream()
                .filter(RecordingExtent::isJournal)
                .toList();
    }

    private void awaitRoom(final long bytes) {
        while (Unchecked.get(() -> Files.getFileStore(self.dataDir()).getUsableSpace()) < bytes) {
            onState.accept("there is no room to copy " + bytes + " bytes of the journal: add disk space");
            pause();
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
