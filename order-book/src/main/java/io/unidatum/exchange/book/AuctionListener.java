package io.unidatum.exchange.book;

/**
 * Receives the matches of an auction. Implementations must not call back into the book.
 *
 * @param <T> the caller's order type.
 */
@FunctionalInterface
public interface AuctionListener<T extends BookOrder> {
    /**
     * Called when two resting orders have traded. Their open quantities are already updated. A filled order has left
     * the book and may be reused after this call returns.
     *
     * @param bid the buy order.
     * @param ask the sell order.
     * @param price the auction price.
     * @param quantity the traded quantity, above 0.
     */
    void onAuctionMatch(T bid, T ask, long price, long quantity);
}
