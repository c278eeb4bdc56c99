package io.unidatum.exchange.engine.handler.orders;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;

/** Creates orders with their firm's fee rates. The id and hold are assigned later, on acceptance. */
public final class OrderFactory {
    private final ExchangeState state;

    public OrderFactory(final ExchangeState state) {
        this.state = state;
    }

    /** Acquires and initialises an order. The caller must release it to the pool if it is rejected. */
    EngineOrder create(
            final Account account,
            final Instrument instrument,
            final BookSide side,
            final OrderType type,
            final TimeInForce timeInForce,
            final long ticks,
            final long lots) {
        final EngineOrder order = state.orderPool.acquire();
        final Account master = account.master;
        // The firm is the owner for the purposes of self-trade prevention.
        order.open(side, ticks, lots, master.id);
        order.account = account;
        order.instrument = instrument;
        order.makerRate = state.fees.makerRate(instrument.id, master.feeTier, master.earnedTier);
        order.takerRate = state.fees.takerRate(instrument.id, master.feeTier, master.earnedTier);
        order.quantityLots = lots;
        order.kind(type, timeInForce);
        return order;
    }
}
