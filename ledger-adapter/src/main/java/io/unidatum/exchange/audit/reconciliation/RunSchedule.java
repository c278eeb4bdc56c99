package io.unidatum.exchange.audit.reconciliation;

import java.time.Duration;

/**
 * Schedules reconciliation runs at a fixed interval. A run that finds differences after one that found none is repeated
 * immediately, since funds in flight can cause a transient difference. Confined to one thread.
 */
final class RunSchedule {
    private final long intervalNs;
    private boolean hasRun;
    private boolean isRecheckDue;
    private long lastDifferences;
    private long lastEndNs;

    RunSchedule(final Duration interval) {
        intervalNs = interval.toNanos();
    }

    boolean isDue(final long nowNs) {
        return !hasRun || isRecheckDue || nowNs - lastEndNs >= intervalNs;
    }

    /** Records a failed run. The next one is due after the normal interval. */
    void failed(final long nowNs) {
        hasRun = true;
        isRecheckDue = false;
        lastEndNs = nowNs;
    }

    /** Records a finished run. */
    void ended(final long nowNs, final long differences) {
        hasRun = true;
        isRecheckDue = differences > 0 && lastDifferences == 0;
        lastDifferences = differences;
        lastEndNs = nowNs;
    }
}
