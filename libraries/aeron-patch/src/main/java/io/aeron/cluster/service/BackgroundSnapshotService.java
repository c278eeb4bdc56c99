package io.aeron.cluster.service;

import java.util.List;
import org.agrona.DirectBuffer;

/**
 * A service that records its snapshots while it goes on executing the log. Its container calls these methods, on the
 * service's thread, instead of {@link #onTakeSnapshot}. The consensus module must run in the same process, with a
 * {@link BackgroundSnapshotTracker}.
 */
public interface BackgroundSnapshotService extends ClusteredService {
    /** Acknowledges, in place of a recording id, that the service has begun a snapshot. */
    long BEGUN = -3;

    /** Acknowledges that the service takes no snapshot at this position. */
    long SKIPPED = -4;

    /**
     * Begins a snapshot of the state at the current log position.
     *
     * @param containerState the messages with which the service's recording must start.
     * @return false if an earlier snapshot is still being written, and this one is skipped.
     */
    boolean beginSnapshot(List<DirectBuffer> containerState);

    /**
     * Does a short step of the current snapshot, if any. Unlike {@link #doBackgroundWork}, it is never called while a
     * log entry is being executed.
     *
     * @return the amount of work done.
     */
    int continueSnapshot();

    /** Waits until the current snapshot, if any, is recorded or has failed. Called before an orderly shutdown. */
    void finishSnapshot();

    /** Abandons the current snapshot, if any. Called before the service's Aeron client is closed. */
    void abandonSnapshot();
}
