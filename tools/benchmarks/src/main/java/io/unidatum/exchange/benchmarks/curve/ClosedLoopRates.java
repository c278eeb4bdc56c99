package io.unidatum.exchange.benchmarks.curve;

/**
 * The order rates that a closed loop reaches, per second.
 *
 * @param sustainable the rate with which the ledger and market data keep up.
 * @param acknowledged the rate of order entry alone.
 */
record ClosedLoopRates(double sustainable, double acknowledged) {
    private static final double MIN_OVERLOAD = 1.3;

    /**
     * Returns the load of a step. Slow readers never hold up matching, so the step that is judged for its refusals is
     * raised if order entry alone could accept all of it.
     */
    double offered(final int percent) {
        final double share = sustainable * percent / 100;
        return percent < OverloadVerdict.PERCENT ? share : Math.max(share, MIN_OVERLOAD * acknowledged);
    }
}
