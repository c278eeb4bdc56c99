package io.unidatum.exchange.client;

import java.util.concurrent.TimeUnit;

/**
 * Notices when the client's duty cycle has not run, as when its process was suspended. The cluster's silence during
 * such a pause is no evidence against the cluster. One thread writes, any thread reads.
 */
final class PauseWatch {
    private static final long MIN_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Enough to notice that the session has timed out, and to open another. */
    private static final long RESUME_NS = TimeUnit.SECONDS.toNanos(10);

    private volatile long lastTickNs;
    private volatile long resumeEndNs;

    PauseWatch(final long nowNs) {
        lastTickNs = nowNs;
        resumeEndNs = nowNs;
    }

    /** Returns the length of the pause that has just ended, or 0 if there was none. */
    long onTick(final long nowNs) {
        final long gapNs = nowNs - lastTickNs;
        if (gapNs >= MIN_PAUSE_NS) {
            resumeEndNs = nowNs + Math.min(RESUME_NS, 2 * gapNs);
        }
        lastTickNs = nowNs;
        return gapNs >= MIN_PAUSE_NS ? gapNs : 0;
    }

    /** Whether a pause has ended recently. Another thread may wake first, and ask before the next tick. */
    boolean isResuming(final long nowNs) {
        return nowNs - lastTickNs >= MIN_PAUSE_NS || nowNs - resumeEndNs < 0;
    }
}
