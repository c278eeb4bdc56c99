package io.unidatum.exchange.node.snapshot;

import java.util.concurrent.TimeUnit;

/** Limits work to a quarter of a thread's time, in short bursts, so that it leaves the processor to commands. */
final class Throttle {
    private static final int PERIOD_PER_WORK = 4;

    /** Covers the longest sleep of an idle service, which would otherwise do only one slice each time it wakes. */
    private static final long MAX_CREDIT_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** A longer step was descheduled or paused rather than working. */
    private static final long MAX_CHARGE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private long dueNs;

    Throttle(final long nowNs) {
        dueNs = nowNs - MAX_CREDIT_NS;
    }

    boolean isDue(final long nowNs) {
        return nowNs - dueNs >= 0;
    }

    void onWork(final long beginNs, final long endNs) {
        final long creditNs = Math.min(beginNs - dueNs, MAX_CREDIT_NS);
        dueNs = beginNs - creditNs + PERIOD_PER_WORK * Math.min(endNs - beginNs, MAX_CHARGE_NS);
    }
}
