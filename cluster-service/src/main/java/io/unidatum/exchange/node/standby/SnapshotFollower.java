package io.unidatum.exchange.node.standby;

import io.unidatum.exchange.node.archive.RecordingCopy;
import io.unidatum.exchange.node.archive.RecordingExtent;
import io.unidatum.exchange.node.archive.SnapshotList;
import io.unidatum.exchange.node.disk.Trimmer;
import io.unidatum.exchange.node.membership.LocalMember;
import io.unidatum.exchange.node.membership.MemberCopy;
import io.unidatum.exchange.node.membership.MemberState;
import io.unidatum.exchange.protocol.MemberEndpoints;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Copies each new snapshot with the journal up to it, and trims as a node does. The rest of the journal is regenerated
 * from the log, because a node's journal must not be ahead of its log. Blocks; confined to one thread.
 */
record SnapshotFollower(
        List<MemberEndpoints> members, LocalMember self, StandbyFolder folder, BooleanSupplier isStopped) {
    /** Copies a member's newest snapshot if it is newer than the local one and within the copied log. */
    void update(final MemberState member, final long floorPosition) {
        final SnapshotList.Snapshot theirs =
                SnapshotList.of(member.entries(), -1).newest();
        final SnapshotList own = folder.snapshots();
        if (theirs == null
                || theirs.logPosition() > folder.committed()
                || own.newest() != null && own.newest().logPosition() >= theirs.logPosition()) {
            return;
        }
        try (RecordingCopy recordings = new RecordingCopy(self.aeronDirectoryName(), isStopped)) {
            discardUnfinished(recordings, own);
            final MemberCopy copy =
                    new MemberCopy(recordings, members, self.endpoints().host());
            copy.copyNewerSnapshot(member);
            folder.enter(log -> copy.enterSnapshot(log, member));
            final Trimmer trimmer = new Trimmer(recordings.local());
            trimmer.list();
            trimmer.trim(folder.snapshots(), floorPosition, Long.MAX_VALUE);
        }
    }

    private static void discardUnfinished(final RecordingCopy recordings, final SnapshotList own) {
        final long last = own.newest() == null
                ? own.logRecordingId()
                : Math.max(own.logRecordingId(), own.newest().serviceRecordingId());
        final List<RecordingExtent> all = RecordingCopy.list(recordings.local());
        for (final RecordingExtent recording : all) {
            if (recording.recordingId() > last && recording != MemberCopy.journalOf(all)) {
                recordings.discard(recording.recordingId());
            }
        }
    }
}
