package io.unidatum.exchange.engine.handler.orders;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderKind;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.protocol.FeeSchedule;

/** Creates orders with their firm's fee rates. The id and hold are assigned later, on acceptance. */
public final class OrderFactory {
    private final ExchangeState state;
    private final OrderRecords orders;
    private final AccountRegistry accounts;

    public OrderFactory(final ExchangeState state) {
        this.state = state;
        this.orders = state.orders;
        this.accounts = state.accounts;
    }

    /** Creates an order. The caller must release it if it is rejected. */
    public int create(
            final int account,
            final Instrument instrument,
            final int sideOrdinal,
            final OrderKind kind,
            final long ticks,
            final long lots) {
        final int master = accounts.master(account);
        final int feeTier = accounts.feeTier(master);
        final int earnedTier = accounts.earnedTier(master);
        final FeeSchedule fees = state.fees;
        final FeeSchedule.Rates given = fees.rates(instrument.id, feeTier);
        final FeeSchedule.Rates earned = earnedTier == FeeSchedule.NONE ? given : fees.rates(instrument.id, earnedTier);
        final int order = orders.create(account, instrument, sideOrdinal, kind, ticks, lots);
        orders.rates(order, Math.min(given.maker(), earned.maker()), Math.min(given.taker(), earned.taker()));
        return order;
    }
}
