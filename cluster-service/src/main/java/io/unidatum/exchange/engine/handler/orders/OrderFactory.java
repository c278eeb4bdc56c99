package io.unidatum.exchange.engine.handler.orders;

import io.unidatum.exchange.engine.state.AccountRegistry;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.OrderKind;
import io.unidatum.exchange.engine.state.OrderRecords;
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
    int create(
            final int account,
            final Instrument instrument,
            final int sideOrdinal,
            final OrderKind kind,
            final long ticks,
            final long lots) {
        final int order = orders.create(account, instrument, sideOrdinal, kind, ticks, lots);
        final int master = accounts.master(account);
        final int feeTier = accounts.feeTier(master);
        final int earnedTier = accounts.earnedTier(master);
        final FeeSchedule fees = state.fees;
        if (earnedTier == FeeSchedule.NONE) {
            final FeeSchedule.Rates rates = fees.rates(instrument.id, feeTier);
            orders.rates(order, rates.maker(), rates.taker());
        } else {
            orders.rates(
                    order,
                    fees.makerRate(instrument.id, feeTier, earnedTier),
                    fees.takerRate(instrument.id, feeTier, earnedTier));
        }
        return order;
    }
}
