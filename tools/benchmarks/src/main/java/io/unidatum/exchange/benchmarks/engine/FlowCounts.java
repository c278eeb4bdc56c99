package io.unidatum.exchange.benchmarks.engine;

import java.util.Locale;

/** Counts a flow's commands by type, and verifies that the mix is the intended one. */
final class FlowCounts {
    private static final double MAX_REJECT_RATIO = 0.01;
    private static final double MIN_TRADE_RATIO = 0.05;
    private static final double TOLERANCE = 0.001;

    long newOrders;
    long cancels;
    long amends;

    /** Orders that are priced to trade on arrival. */
    long crossing;

    long rejects;
    long trades;
    long events;

    long commands() {
        return newOrders + cancels + amends + crossing;
    }

    /**
     * Throws unless the mix is 45 % new, 40 % cancel, 10 % amend and 5 % crossing, with under 1 % rejects and at least
     * 5 % trades.
     */
    void checkMix() {
        final double total = commands();
        final boolean right = Math.abs(newOrders / total - 0.45) < TOLERANCE
                && Math.abs(cancels / total - 0.40) < TOLERANCE
                && Math.abs(amends / total - 0.10) < TOLERANCE
                && Math.abs(crossing / total - 0.05) < TOLERANCE
                && rejects / total < MAX_REJECT_RATIO
                && trades / total >= MIN_TRADE_RATIO;
        if (!right) {
            throw new IllegalStateException("unexpected command mix: " + this);
        }
    }

    @Override
    public String toString() {
        final double total = commands();
        return String.format(
                Locale.ROOT,
                "%.1f %% new, %.1f %% cancel, %.1f %% amend, %.1f %% crossing, %.2f %% rejects,"
                        + " %.0f trades and %.0f events per million commands",
                100 * newOrders / total,
                100 * cancels / total,
                100 * amends / total,
                100 * crossing / total,
                100 * rejects / total,
                1e6 * trades / total,
                1e6 * events / total);
    }
}
