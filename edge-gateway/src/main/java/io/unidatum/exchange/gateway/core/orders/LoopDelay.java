package io.unidatum.exchange.gateway.core.orders;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Tells when an overloaded event loop falls behind. Requests that wait in its sockets cannot be counted, but each waits
 * for about one pass of the loop over them. Admitting orders only at the start of a pass keeps the passes short.
 * Confined to that loop.
 */
final class LoopDelay {
    /** The part of a pass in which orders are admitted. */
    static final long BUDGET_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** A longer pass leaves so many requests waiting that the next one gets the reduced budget. */
    static final long LONG_PASS_NS = TimeUnit.MILLISECONDS.toNanos(70);

    static final long REDUCED_BUDGET_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Executor loop;
    private boolean isInPass;
    private long passStartNs;
    private long budgetNs;

    LoopDelay(final Executor loop, final long nowNs) {
        this.loop = loop;
        this.passStartNs = nowNs;
    }

    /** Whether the current pass has used up its budget. A pass ends when the loop gets to its queued tasks. */
    boolean isBehind(final long nowNs) {
        if (!isInPass) {
            isInPass = true;
            budgetNs = nowNs - passStartNs > LONG_PASS_NS ? REDUCED_BUDGET_NS : BUDGET_NS;
            passStartNs = nowNs;
            loop.execute(() -> isInPass = false);
        }
        return nowNs - passStartNs > budgetNs;
    }
}
