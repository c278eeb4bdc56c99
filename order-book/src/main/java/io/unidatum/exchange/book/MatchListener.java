package io.unidatum.exchange.book;

/**
 * Receives the matches of a {@link MatchingBook}. An order that the book has removed ({@link BookOrder#isResting} is
 * false) may be reused after the callback that reports the removal returns. Implementations must not call back into the
 * book.
 *
 * @param <T> the caller's order type.
 */
@FunctionalInterface
public interface MatchListener<T extends BookOrder> {
    /**
     * Called when two orders have traded. Their open quantities are already updated, and a filled maker has left the
     * book. An iceberg maker with no visible quantity left is refilled after this call.
     *
     * @param maker the order that rested.
     * @param taker the order being placed.
     * @param price of the trade: the maker's.
     * @param quantity of the trade, above 0.
     */
    void onMatch(T maker, T taker, long price, long quantity);

    /**
     * Called when matching reaches a resting order, before the book changes or removes it.
     *
     * @param resting the order.
     */
    default void beforeMatch(final T resting) {}

    /**
     * Called when an iceberg maker has been refilled and moved to the back of its level's queue.
     *
     * @param maker that was refilled.
     */
    default void onRefill(final T maker) {}

    /**
     * Called when a self-trade was prevented, unless only the taker is cancelled. A cancelled maker has left the book
     * with its open quantity unchanged. A decremented maker has its reduced quantity, and has left the book if that is
     * 0.
     *
     * @param maker the order that was resting.
     * @param taker the order being placed.
     * @param makerQuantity the quantity cancelled from the maker, above 0.
     * @param takerQuantity the quantity deducted from the taker; 0 unless it was decremented.
     */
    default void onSelfTrade(final T maker, final T taker, final long makerQuantity, final long takerQuantity) {}

    /**
     * Returns the maximum quantity that a guarded order may trade now. Called before each match of such an order, and
     * by {@link MatchingBook#fillable}, which itself subtracts earlier simulated fills of the same position.
     *
     * @param order the guarded order.
     * @return 0 or more; may exceed the order's open quantity.
     */
    default long allowed(final T order) {
        return Long.MAX_VALUE;
    }

    /**
     * Identifies the position that an order's fills change. Override this if an owner has several positions.
     *
     * @param order a resting order.
     * @return a key shared by all orders of the position, or 0 if the order shares it with no other.
     */
    default long positionKey(final T order) {
        return order.owner();
    }

    /**
     * Called when a guarded order was reduced to its allowed quantity. If that is 0, the order has left the book with
     * its open quantity unchanged; otherwise it keeps its queue position.
     *
     * @param order the guarded order.
     * @param quantity the cancelled quantity, above 0.
     */
    default void onGuarded(final T order, final long quantity) {}
}
