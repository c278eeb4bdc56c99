package io.aeron.cluster.service;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;

/**
 * Follows the snapshots of a {@link BackgroundSnapshotService} on the consensus module's thread. For those, the two
 * methods of this class take the place of {@link #onSnapshotEnd}.
 */
public abstract class BackgroundSnapshotTracker extends SnapshotDurationTracker {
    /** The ids of a snapshot's two recordings. */
    public record Recordings(long serviceRecordingId, long moduleRecordingId) {}

    /** Creates a tracker without Aeron's duration counters. */
    protected BackgroundSnapshotTracker() {
        super(null, null, 0);
    }

    /**
     * Called when the module has copied its state and is about to resume.
     *
     * @param moduleState the messages of the module's recording.
     * @return completes once both recordings are durable, or exceptionally if the snapshot has failed.
     */
    public abstract CompletableFuture<Recordings> onSnapshotCopied(long logPosition, List<DirectBuffer> moduleState);

    /** Called when a snapshot has been entered in the recording log. */
    public abstract void onSnapshotEntered();
}
