package io.unidatum.exchange.client.market;

/** Provides a {@link BookBuilder} with the objects that stand for orders in its books. */
public interface OrderStore {
    /** Returns an order that is said to rest, or null if it is unknown. */
    RestingOrder find(long orderId);

    /** Returns an order that is about to join its book, or null if it is unknown. */
    default RestingOrder acquire(final long orderId) {
        return find(orderId);
    }

    /** Called when an order has left its book. */
    default void release(final long orderId) {}
}
