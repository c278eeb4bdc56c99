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
     * Returns the maximum quantity that a guarded order may trade now. Called before each match of such an order, and
     * by {@link MatchingBook#canFill}, which itself subtracts earlier simulated fills of the same owner.
     *
     * @param order the guarded order.
     * @return 0 or more; may exceed the order's open quantity.
     */
    default long allowed(final T order) {
        return Long.MAX_VALUE;
    }
}
