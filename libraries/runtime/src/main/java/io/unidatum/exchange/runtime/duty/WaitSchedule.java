package io.unidatum.exchange.runtime.duty;

import java.util.concurrent.TimeUnit;

/**
 * Chooses the timeout of each wait of a thread. Timeouts exist for work that sends no signal: timers, the steps of a
 * handshake, and threads outside the {@link WakeGroup}. Short waits find such work sooner, but under steady traffic
 * they only add context switches. They are therefore used for a limited time: when work resumes after a quiet period,
 * or when work appears to have waited for a timeout. Confined to the waiting thread.
 */
final class WaitSchedule {
    static final long SHORT_WAIT_MS = 1;
    static final long NORMAL_WAIT_MS = 10;

    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long POLLING_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Work this soon after a timeout may be a peer's reply to what the thread sent then, such as a status message. */
    private static final long REPLY_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A wait exceeds the normal one only up to this fraction of the idle time, which bounds the delay of timers. */
    private static final int IDLE_TIME_PER_WAIT = 4;

    private final long maxWaitMs;
    private long workedNs;
    private long wokenNs;
    private long timedOutNs;
    private long pollingSinceNs;

    WaitSchedule(final long maxWaitMs, final long nowNs) {
        this.maxWaitMs = maxWaitMs;
        workedNs = nowNs;
        wokenNs = nowNs;
        timedOutNs = nowNs;
        pollingSinceNs = nowNs;
    }

    void onWait(final long beginNs, final long endNs) {
        wokenNs = endNs;
        if (TimeUnit.NANOSECONDS.toMillis(endNs - beginNs) >= NORMAL_WAIT_MS) {
            timedOutNs = endNs;
        }
    }

    /** Records that the thread has worked since its last wait. */
    void onWork(final long nowNs) {
        if (wokenNs - workedNs >= QUIET_NS || wokenNs - timedOutNs <= REPLY_NS) {
            pollingSinceNs = nowNs;
        }
        workedNs = nowNs;
    }

    long timeoutMs(final long nowNs) {
        final long idleMs = TimeUnit.NANOSECONDS.toMillis(nowNs - workedNs);
        if (nowNs - pollingSinceNs < POLLING_NS && 2 * idleMs < NORMAL_WAIT_MS) {
            return Math.max(SHORT_WAIT_MS, 2 * idleMs);
        }
        return Math.min(maxWaitMs, Math.max(NORMAL_WAIT_MS, idleMs / IDLE_TIME_PER_WAIT));
    }
}
