package io.unidatum.exchange.drills.linearizability;

import io.unidatum.exchange.drills.history.SeenOrder;

/**
 * The modelled state of an order.
 *
 * @param quantity the total quantity, including the filled part.
 */
record OrderFacts(long quantity, SeenOrder seen) {
    boolean isOpen() {
        return seen.isOpen();
    }

    OrderFacts filled(final long amount) {
        final long filled = seen.filled() + amount;
        final long remaining = seen.remaining() - amount;
        return new OrderFacts(
                quantity,
                new SeenOrder(seen.orderId(), remaining == 0 ? "filled" : "partially_filled", filled, remaining));
    }

    OrderFacts ended(final String status) {
        return new OrderFacts(quantity, new SeenOrder(seen.orderId(), status, seen.filled(), 0));
    }
}
