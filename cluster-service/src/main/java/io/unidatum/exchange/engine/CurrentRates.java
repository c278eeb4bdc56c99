package io.unidatum.exchange.engine;

/**
 * Gives an order that grows its firm's current fee rates. Otherwise one small order that is left open would keep a
 * promotion, a lost tier or a withdrawn rebate for any volume.
 */
final class CurrentRates {
    private final ExchangeState state;

    CurrentRates(final ExchangeState state) {
        this.state = state;
    }

    /** What an open order would hold with a new price and open quantity, at the rates that it would then have. */
    long holdFor(final EngineOrder order, final long ticks, final long lots) {
        if (!isRepriced(order, lots)) {
            return order.holdFor(ticks, lots);
        }
        final int makerRate = order.makerRate;
        final int takerRate = order.takerRate;
        beforeResize(order, lots);
        final long hold = order.holdFor(ticks, lots);
        order.changeRates(makerRate, takerRate);
        return hold;
    }

    /** To be called before an order's open quantity changes at its owner's request. */
    void beforeResize(final EngineOrder order, final long lots) {
        if (isRepriced(order, lots)) {
            final Account master = order.account.master;
            order.changeRates(
                    state.fees.makerRate(order.instrument.id, master.feeTier, master.earnedTier),
                    state.fees.takerRate(order.instrument.id, master.feeTier, master.earnedTier));
        }
    }

    private boolean isRepriced(final EngineOrder order, final long lots) {
        return lots > order.leaves() && state.knowsVersion9();
    }
}
