package io.unidatum.exchange.book;

/**
 * A limit order book with price-time priority, in which orders are identified by id. Each call delivers all of its
 * events to the {@link OrderBookListener} before it returns. An invalid request does not throw: it produces a
 * {@code rejected} event and leaves the book unchanged.
 *
 * <p>Implementations are not thread safe, and must not be called from a listener.
 */
public interface OrderBook {
    /**
     * Submits an order. Emits {@code accepted}, then trade, refill and self-trade events in price-time order, then
     * {@code rested} or {@code cancelled} for any remainder. The order is rejected if
     *
     * <ul>
     *   <li>its id is that of a resting order,
     *   <li>its price or quantity is not above 0, or its display quantity not between 0 and its quantity,
     *   <li>it is post-only or an iceberg, and not GTC; or a market order and GTC,
     *   <li>its side's total would exceed 64 bits,
     *   <li>it is post-only and would trade at once,
     *   <li>it is a market order, and the other side is empty,
     *   <li>it is IOC or FOK, and the book is collecting for an auction.
     * </ul>
     *
     * @param terms of the order; the object may be reused after the call.
     */
    void submit(OrderTerms terms);

    /**
     * Submits a plain limit order. Equivalent to {@link #submit} with {@link OrderTerms#limit}.
     *
     * @param orderId the caller's id.
     * @param side of the book.
     * @param price the worst price it may trade at.
     * @param quantity to trade.
     * @param timeInForce how long it stays open.
     * @param owner an opaque tag. If the order would trade with one that has the same tag, its remainder is cancelled
     *     instead (cancel newest). 0 disables self-trade prevention.
     */
    void submitLimit(long orderId, BookSide side, long price, long quantity, TimeInForce timeInForce, long owner);

    /**
     * Cancels a resting order. Emits {@code cancelled}, or {@code rejected} if there is no such order.
     *
     * @param orderId to cancel.
     */
    void cancel(long orderId);

    /**
     * Reduces a resting order without changing its queue position. An iceberg loses hidden quantity first. Emits
     * {@code reduced}, or {@code rejected} if the order is unknown or the quantity is out of range.
     *
     * @param orderId of the order to reduce.
     * @param newLeaves the new open quantity, above 0 and below the current one.
     */
    void reduce(long orderId, long newLeaves);

    /**
     * Resubmits a resting order with a new price and quantity. It loses its queue position and keeps its other terms.
     * Emits {@code replaced}, followed by the events of a new order except {@code accepted}. A rejected request leaves
     * the order unchanged.
     *
     * @param orderId of the order to replace.
     * @param newPrice the new limit price.
     * @param newLeaves the new open quantity.
     */
    void replace(long orderId, long newPrice, long newLeaves);

    /** Starts an auction's call phase: orders rest without matching, even if they cross, until {@link #uncross}. */
    void collect();

    /**
     * Computes the indicative auction result.
     *
     * @param reference the tie-breaking price; 0 if there is none.
     * @return an object owned by the book and valid until the next call to the book.
     */
    Auction indicative(long reference);

    /**
     * Ends an auction: crossed orders trade at the price that {@link Auction} finds, and continuous matching resumes.
     * Emits {@code uncrossed}, then {@code auctionTraded} for each match and {@code refilled} for each iceberg refill.
     *
     * @param reference the tie-breaking price; 0 if there is none.
     */
    void uncross(long reference);

    /**
     * Visits the resting orders of one side in price-time priority.
     *
     * @param side to visit.
     * @param visitor called for each order.
     */
    void forEachOrder(BookSide side, OrderVisitor visitor);

    /** Callback for {@link OrderBook#forEachOrder}. */
    @FunctionalInterface
    interface OrderVisitor {
        /**
         * Visits one resting order.
         *
         * @param orderId its id.
         * @param price its price.
         * @param leaves its open quantity.
         * @param visible the part of it that is shown.
         * @param owner its owner's tag.
         */
        void onOrder(long orderId, long price, long leaves, long visible, long owner);
    }
}
