package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.engine.state.AccountPosition;
import io.unidatum.exchange.engine.state.AccountPositions;
import io.unidatum.exchange.engine.state.EngineOrder;

/** Limits a reduce-only order to the quantity that closes the account's position. */
public final class ReduceOnly {
    private ReduceOnly() {}

    /** The number of lots that an order may trade without increasing the position. */
    public static long allowedLots(final AccountPositions positions, final EngineOrder order) {
        final AccountPosition position = positions.get(order.account, order.instrument);
        if (position == null) {
            return 0;
        }
        final long quantity = position.position.quantity();
        return Math.max(0, order.isBuy() ? -quantity : quantity) / order.instrument.lotSize;
    }
}
