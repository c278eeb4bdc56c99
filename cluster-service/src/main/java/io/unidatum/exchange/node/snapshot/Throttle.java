package io.unidatum.exchange.node.snapshot;

import java.util.concurrent.TimeUnit;

/** Limits snapshot work to a quarter of a thread's time, in short bursts, so that CPU time remains for commands. */
final class Throttle {
    private static final int PERIOD_PER_WORK = 4;

    /**
     * The maximum unused time that can be saved up for later work. It covers the longest sleep of an idle service,
     * which would otherwise copy only one slice per wake-up.
     */
    private static final long MAX_CREDIT_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /**
     * The maximum time charged for one step. If a step takes longer, the thread is assumed to have been descheduled or
     * paused.
     */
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
