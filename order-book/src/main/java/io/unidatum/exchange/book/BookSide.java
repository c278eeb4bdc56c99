package io.unidatum.exchange.book;

/** The two sides of a book. */
public enum BookSide {
    /** Bids: the highest price is the best. */
    BUY,
    /** Asks: the lowest price is the best. */
    SELL;

    /** Returns the side against which this side's orders trade. */
    public BookSide opposite() {
        return this == BUY ? SELL : BUY;
    }
}
