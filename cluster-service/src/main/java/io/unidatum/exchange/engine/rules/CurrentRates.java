package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;

/**
 * Applies the firm's current fee rates to an order that is enlarged. Otherwise a customer could keep enlarging one open
 * order to trade unlimited volume at rates that no longer apply, such as those of an expired promotion.
 */
public final class CurrentRates {
    private final ExchangeState state;

    public CurrentRates(final ExchangeState state) {
        this.state = state;
    }

    /** Returns the hold that an open order would need at a new price and open quantity, including any rate change. */
    public long holdFor(final EngineOrder order, final long ticks, final long lots) {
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

    /** Updates the rates if the order grows. Call before changing its open quantity at the owner's request. */
    public void beforeResize(final EngineOrder order, final long lots) {
        if (isRepriced(order, lots)) {
            final Account master = order.account.master;
            order.changeRates(
                    state.fees.makerRate(order.instrument.id, master.feeTier, master.earnedTier),
                    state.fees.takerRate(order.instrument.id, master.feeTier, master.earnedTier));
        }
    }

    private boolean isRepriced(final EngineOrder order, final long lots) {
        return lots > order.leaves() && state.repricesEnlargedOrders();
    }
}
