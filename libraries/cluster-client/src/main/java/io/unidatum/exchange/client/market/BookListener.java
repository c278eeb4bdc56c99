package io.unidatum.exchange.client.market;

import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.event.TradeDecoder;

/**
 * Receives what a {@link BookBuilder} does, on its thread.
 *
 * @param <B> the type of the books.
 */
public interface BookListener<B extends Book> {
    /** All books were discarded. */
    default void onCleared() {}

    /** A book was created. If it comes from a state image, its orders follow without further calls. */
    default void onCreated(final B book) {}

    /** A trade was made. {@link #onOrder} follows for the resting order, or for both orders in an auction. */
    default void onTrade(final B book, final TradeDecoder trade) {}

    /**
     * The book's latest event has changed what an order displays.
     *
     * @param order valid only during the call.
     * @param before the quantity that it displayed until now.
     */
    default void onOrder(
            final B book, final OrderAction action, final Side side, final RestingOrder order, final long before) {}

    /**
     * Called by {@link BookBuilder#flush} for a book that has events after its flushed sequence.
     *
     * @return true if the changes were consumed; false to be called again with the accumulated changes.
     */
    default boolean onBookChange(final B book) {
        return true;
    }
}
