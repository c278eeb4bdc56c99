package io.unidatum.exchange.book;

/** An order in a {@link PooledOrderBook}. It returns to the pool when it leaves the book. */
final class PooledOrder extends BookOrder {
    long id;
    boolean postOnly;
    /** A superset of the filter bits of the orders that follow this one in its bucket. */
    byte successorMarks;
    /** The next order in the {@link OrderIds} bucket, or in the free list while this order is pooled. */
    PooledOrder nextInBucket;
}
