package io.unidatum.exchange.book;

/** The reason that an order stopped matching. The caller decides whether any remainder rests. */
public enum Placement {
    /** The order is completely filled. */
    FILLED,
    /** Self-trade prevention stopped the order. With decrement-and-cancel, its open quantity is 0. */
    SELF_TRADE,
    /** The other side of the book is empty. */
    NO_LIQUIDITY,
    /** The opposite side's best price is beyond the order's price limit. */
    PRICE_BEYOND_LIMIT
}
