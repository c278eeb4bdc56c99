package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.AccountPosition;
import io.unidatum.exchange.engine.state.trading.OrderRecords;

/** Limits a reduce-only order to the quantity that closes the account's position. */
public final class ReduceOnly {
    private ReduceOnly() {}

    /** The number of lots that an order may trade without increasing the position. */
    public static long allowedLots(final ExchangeState state, final int order) {
        final OrderRecords orders = state.orders;
        final AccountPosition position = state.positions.get(orders.account(order), orders.instrument(order));
        if (position == null) {
            return 0;
        }
        final long quantity = position.quantity();
        return Math.max(0, orders.isBuy(order) ? -quantity : quantity)
                / orders.instrument(order).lotSize();
    }
}
