package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import io.unidatum.exchange.engine.state.trading.OrderRecords;

/**
 * Applies the firm's current fee rates to an order that is enlarged. Otherwise a customer could keep enlarging one open
 * order to trade unlimited volume at rates that no longer apply, such as those of an expired promotion.
 */
public final class CurrentRates {
    private final ExchangeState state;
    private final OrderExtras extras;
    private final OrderRecords orders;
    private final OrderFunds funds;
    private final AccountRegistry accounts;

    public CurrentRates(final ExchangeState state) {
        this.state = state;
        this.extras = state.extras;
        this.orders = state.orders;
        this.funds = state.funds;
        this.accounts = state.accounts;
    }

    /** Returns the hold that an open order would need at a new price and open quantity, including any rate change. */
    public long holdFor(final int order, final Instrument instrument, final long ticks, final long lots) {
        if (!isRepriced(order, lots)) {
            return funds.holdFor(order, instrument, ticks, lots);
        }
        final int makerRate = orders.makerRate(order);
        final int takerRate = orders.takerRate(order);
        beforeResize(order, instrument, lots);
        final long hold = funds.holdFor(order, instrument, ticks, lots);
        extras.changeRates(order, makerRate, takerRate);
        return hold;
    }

    /** Updates the rates if the order grows. Call before changing its open quantity at the owner's request. */
    public void beforeResize(final int order, final Instrument instrument, final long lots) {
        if (isRepriced(order, lots)) {
            final int master = accounts.master(orders.account(order));
            extras.changeRates(
                    order,
                    state.fees.makerRate(instrument.id, accounts.feeTier(master), accounts.earnedTier(master)),
                    state.fees.takerRate(instrument.id, accounts.feeTier(master), accounts.earnedTier(master)));
        }
    }

    private boolean isRepriced(final int order, final long lots) {
        return lots > orders.leaves(order) && state.repricesEnlargedOrders();
    }
}
