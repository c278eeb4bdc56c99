package io.aeron.cluster;

import io.aeron.cluster.service.BackgroundSnapshotTracker;
import io.aeron.cluster.service.BackgroundSnapshotTracker.Recordings;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;

/**
 * The snapshots that are being recorded in the background. Each is entered in the recording log only once it is
 * durable, so recovery never sees an unfinished one. An election does not affect them, because their position has been
 * executed and can never be truncated.
 */
final class PendingSnapshots {
    private static final int SERVICE_ID = 0;

    /** Holds at most two, because the service begins a snapshot only after the previous one has ended. */
    private final ArrayDeque<Pending> pending = new ArrayDeque<>();

    private final ConsensusModule.Context ctx;

    private record Pending(
            long termId, long termBase, long logPosition, long timestamp, CompletableFuture<Recordings> recordings) {}

    PendingSnapshots(final ConsensusModule.Context ctx) {
        this.ctx = ctx;
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    void add(final long termId, final long logPosition, final long timestamp, final List<DirectBuffer> moduleState) {
        final long termBase = ctx.recordingLog().getTermEntry(termId).termBaseLogPosition;
        pending.add(new Pending(
                termId, termBase, logPosition, timestamp, tracker().onSnapshotCopied(logPosition, moduleState)));
    }

    /** Enters the snapshots that have become durable, and forgets those that have failed. */
    int poll() {
        int workCount = 0;
        while (!pending.isEmpty() && pending.peek().recordings.isDone()) {
            final Pending snapshot = pending.poll();
            if (!snapshot.recordings.isCompletedExceptionally()) {
                enter(snapshot, snapshot.recordings.join());
            }
            workCount++;
        }
        return workCount;
    }

    private void enter(final Pending snapshot, final Recordings recordings) {
        append(snapshot, recordings.serviceRecordingId(), SERVICE_ID);
        append(snapshot, recordings.moduleRecordingId(), ConsensusModule.Configuration.SERVICE_ID);
        ctx.recordingLog().force(ctx.fileSyncLevel());
        ctx.snapshotCounter().incrementRelease();
        tracker().onSnapshotEntered();
    }

    private void append(final Pending snapshot, final long recordingId, final int serviceId) {
        ctx.recordingLog()
                .appendSnapshot(
                        recordingId,
                        snapshot.termId,
                        snapshot.termBase,
                        snapshot.logPosition,
                        snapshot.timestamp,
                        serviceId);
    }

    private BackgroundSnapshotTracker tracker() {
        return (BackgroundSnapshotTracker) ctx.totalSnapshotDurationTracker();
    }
}
