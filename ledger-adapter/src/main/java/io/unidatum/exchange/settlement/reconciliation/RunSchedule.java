package io.unidatum.exchange.settlement.reconciliation;

import java.time.Duration;

/**
 * Whether it is time to reconcile: an interval after the last run, or at once if that found a difference where the run
 * before it had found none, since money that is on its way is one for a moment. Confined to one thread.
 */
final class RunSchedule {
    private final long intervalNs;
    private boolean hasRun;
    private boolean looksAgain;
    private long lastDifferences;
    private long lastEndNs;

    RunSchedule(final Duration interval) {
        intervalNs = interval.toNanos();
    }

    boolean isDue(final long nowNs) {
        return !hasRun || looksAgain || nowNs - lastEndNs >= intervalNs;
    }

    /** A run has failed: the next comes after the interval. */
    void failed(final long nowNs) {
        hasRun = true;
        looksAgain = false;
        lastEndNs = nowNs;
    }

    /** A run has ended. */
    void ended(final long nowNs, final long differences) {
        hasRun = true;
        looksAgain = differences > 0 && lastDifferences == 0;
        lastDifferences = differences;
        lastEndNs = nowNs;
    }
}
