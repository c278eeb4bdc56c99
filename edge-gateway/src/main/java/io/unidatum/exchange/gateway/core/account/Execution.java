package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderRecord;

/**
 * A change of an order. Its position can serve as an execution id, because it is the same on every gateway and in every
 * replay. Immutable.
 *
 * @param order the order's state after the change; fills are omitted if it was read from PostgreSQL.
 * @param fill the fill if the kind is {@link Kind#TRADE}; otherwise null.
 * @param timeNs the cluster time, in ns.
 */
public record Execution(Kind kind, OrderRecord order, Fill fill, long sequence, long timeNs) implements AccountChange {
    /** The kinds of execution. */
    public enum Kind {
        /** The order was accepted. */
        NEW,
        /** The order was partially or fully filled. */
        TRADE,
        /** The owner amended the price, quantity or trigger price, or an exit was resized to match its entry. */
        REPLACED,
        /** Self-trade prevention or the reduce-only rule reduced the order, which stays open. */
        RESTATED,
        /** The order was triggered, or was activated by its entry order. */
        TRIGGERED,
        /** The order was cancelled. */
        CANCELLED,
        /** The order expired. */
        EXPIRED
    }

    @Override
    public long position() {
        return fill != null && fill.maker() ? 2 * sequence : AccountChange.positionAfter(sequence);
    }
}
