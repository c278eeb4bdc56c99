package io.unidatum.exchange.book;

/** Receives the events of an {@link OrderBook} in the order in which they occur. */
public interface OrderBookListener {
    /** The reason that an order was cancelled. */
    enum CancelCause {
        /** The caller requested the cancellation. */
        REQUESTED,
        /** The remainder of an immediate-or-cancel order has no match within its limit price. */
        IMMEDIATE_OR_CANCEL,
        /** A fill-or-kill order could not be filled completely. */
        FILL_OR_KILL,
        /** A market order has used up the other side. */
        NO_LIQUIDITY,
        /** The next price is beyond a market order's protection price. */
        PROTECTION_PRICE,
        /** The order would have traded with another order of the same owner. */
        SELF_TRADE
    }

    /** The reason that a request was rejected. */
    enum RejectCause {
        /** No resting order has this id. */
        UNKNOWN_ORDER,
        /** A resting order has this id. */
        DUPLICATE_ORDER,
        /** The price is not positive. */
        INVALID_PRICE,
        /** The quantity is not positive, a reduction does not lower it, or the display quantity is out of range. */
        INVALID_QUANTITY,
        /** A post-only or iceberg order is not GTC, or a market order is GTC. */
        INVALID_TERMS,
        /** The total quantity of the side would exceed 64 bits. */
        QUANTITY_OVERFLOW,
        /** A post-only order would trade immediately. */
        WOULD_TAKE,
        /** A market order found the opposite side empty. */
        NO_LIQUIDITY,
        /** IOC and FOK orders are not accepted during an auction's call phase. */
        COLLECTING
    }

    /** A new order was accepted. This precedes all other events for the order. */
    default void accepted(final long orderId, final BookSide side, final long price, final long quantity) {}

    /** Two orders traded at the maker's price. An order with 0 leaves is completely filled. */
    default void traded(
            final long makerId,
            final long takerId,
            final long price,
            final long quantity,
            final long makerLeaves,
            final long takerLeaves) {}

    /** An iceberg was refilled and moved to the back of its level's queue. */
    default void refilled(final long orderId, final long visible) {}

    /** Self-trade prevention reduced both orders by the same quantity. An order with 0 leaves is closed. */
    default void decremented(
            final long makerId,
            final long takerId,
            final long quantity,
            final long makerLeaves,
            final long takerLeaves) {}

    /** The remainder of an order was added to the back of its level's queue. */
    default void rested(final long orderId, final long price, final long leaves, final long visible) {}

    /** An order was cancelled. By default this delegates to {@link #cancelled(long, long, CancelCause)}. */
    default void cancelled(
            final long orderId, final BookSide side, final long price, final long leaves, final CancelCause cause) {
        cancelled(orderId, leaves, cause);
    }

    /** An order was cancelled. */
    default void cancelled(final long orderId, final long leaves, final CancelCause cause) {}

    /** A resting order was reduced and kept its queue position. */
    default void reduced(final long orderId, final long newLeaves) {}

    /** A resting order was resubmitted with a new price and quantity. The resulting events follow. */
    default void replaced(final long orderId, final long newPrice, final long newLeaves) {}

    /** An auction ended, and its trades follow at this price. All arguments are 0 if the book was not crossed. */
    default void uncrossed(final long price, final long volume, final long surplus) {}

    /** Two resting orders traded in an auction. An order with 0 leaves is completely filled. */
    default void auctionTraded(
            final long bidId,
            final long askId,
            final long price,
            final long quantity,
            final long bidLeaves,
            final long askLeaves) {}

    /** A request was rejected, and the book is unchanged. */
    default void rejected(final long orderId, final RejectCause cause) {}
}
