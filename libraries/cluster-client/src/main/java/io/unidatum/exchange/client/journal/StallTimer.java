package io.unidatum.exchange.client.journal;

import java.util.concurrent.TimeUnit;

/**
 * Measures how long a polling thread has waited without progress. A gap between two polls counts as at most 100 ms. A
 * longer gap means that this process was paused, for example by garbage collection, and could not have received
 * anything. Not thread safe.
 */
public final class StallTimer {
    private static final long MAX_STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final long timeoutNs;
    private long progress;
    private long lastPollNs;
    private long waitedNs;

    public StallTimer(final long timeoutNs, final long nowNs) {
        this.timeoutNs = timeoutNs;
        lastPollNs = nowNs;
    }

    /**
     * Returns whether the timeout has passed without progress. Call this after every poll.
     *
     * @param position any value that changes with progress, such as a sequence.
     */
    public boolean isStalled(final long position, final long nowNs) {
        waitedNs = position == progress ? waitedNs + Math.min(nowNs - lastPollNs, MAX_STEP_NS) : 0;
        progress = position;
        lastPollNs = nowNs;
        return waitedNs > timeoutNs;
    }
}
