package io.unidatum.exchange.book;

/**
 * Receives the matches of an {@link IndexedBook}. The record of an order that the book has removed may be freed in the
 * callback that reports the removal. Implementations must not add orders to the book, or change those being reported.
 */
public interface IndexedListener {
    /** Called when matching reaches a resting order, before the book changes or removes it. */
    default void beforeMatch(final int resting) {}

    /**
     * Called when two orders have traded at the maker's price. Their open quantities are already updated, and a filled
     * maker has left the book. An iceberg maker with no visible quantity left is refilled after this call.
     */
    void onMatch(int maker, int taker, long price, long quantity);

    /** Called when two resting orders have traded in an auction. A filled order has left the book. */
    default void onAuctionMatch(final int bid, final int ask, final long price, final long quantity) {}

    /** Called when an iceberg has been refilled and moved to the back of its level's queue. */
    default void onRefill(final int maker) {}

    /**
     * Called when a self-trade was prevented, unless only the taker is cancelled. A cancelled maker has left the book
     * with its open quantity unchanged. A decremented maker has its reduced quantity, and has left the book if that is
     * 0.
     *
     * @param makerQuantity the quantity cancelled from the maker, above 0.
     * @param takerQuantity the quantity deducted from the taker; 0 unless it was decremented.
     */
    default void onSelfTrade(final int maker, final int taker, final long makerQuantity, final long takerQuantity) {}

    /**
     * Returns the maximum quantity that a guarded order may trade now. Called before each match of such an order, and
     * by {@link IndexedBook#fillable}, which itself subtracts earlier simulated fills of the same position.
     */
    default long allowed(final int order) {
        return Long.MAX_VALUE;
    }

    /** Returns a key that all orders whose fills change the same position share, or 0 if there are no others. */
    default long positionKey(final int order) {
        return 0;
    }

    /**
     * Called when a guarded order was reduced to its allowed quantity. If that is 0, the order has left the book with
     * its open quantity unchanged; otherwise it keeps its queue position.
     *
     * @param quantity the cancelled quantity, above 0.
     */
    default void onGuarded(final int order, final long quantity) {}
}
