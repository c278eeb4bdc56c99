package io.unidatum.exchange.book;

/** An order of {@link PooledOrderBook}. Used again for another once it has left the book. */
final class PooledOrder extends BookOrder {
    long id;
    boolean postOnly;
    /** At least the marks of the orders behind it in its bucket. */
    byte marksBehind;
    /** In the same bucket of {@link OrderIds}; of an order that is not used, the next such one. */
    PooledOrder nextInBucket;
}
