package io.unidatum.exchange.engine.state.trading;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.KeyedHash;

/**
 * Indexes open orders by id. A bucket refers directly to its newest order, and any others are chained from there. Ids
 * are sequential, so the hash keeps neighbouring ids in neighbouring buckets, and adding an order reads no other.
 * The caller passes the records, so that the compiler finds their page once for both.
 */
final class OrderIndex {
    private static final int INITIAL_CAPACITY = 1 << 12;
    private static final int MIN_BUCKETS_PER_ORDER = 4;

    private final long multiplier;
    private int[] buckets = new int[INITIAL_CAPACITY];

    OrderIndex(final KeyedHash hashing) {
        multiplier = hashing.of(1, 0) | 1;
    }

    /** The open order with an id; NO_ORDER if there is none. */
    int find(final OrderRecords orders, final long id) {
        int order = likely(id);
        while (order != NO_ORDER && orders.id(order) != id) {
            order = orders.nextInBucket(order);
        }
        return order;
    }

    /** Returns the order that most likely has this id, or NO_ORDER, without reading any order. */
    int likely(final long id) {
        return buckets[bucket(id)];
    }

    /** Adds an order that has not been marked as open yet. */
    void add(final OrderRecords orders, final int order) {
        final int bucket = bucket(orders.id(order));
        orders.nextInBucket(order, buckets[bucket]);
        buckets[bucket] = order;
    }

    /** Grows if necessary. Call this after each addition, once the order has been marked as open. */
    void makeRoomFor(final OrderRecords orders, final int count) {
        if (count > buckets.length / MIN_BUCKETS_PER_ORDER) {
            grow(orders);
        }
    }

    void remove(final OrderRecords orders, final int order) {
        final int bucket = bucket(orders.id(order));
        int before = buckets[bucket];
        if (before == order) {
            buckets[bucket] = orders.nextInBucket(order);
        } else {
            while (orders.nextInBucket(before) != order) {
                before = orders.nextInBucket(before);
            }
            orders.nextInBucket(before, orders.nextInBucket(order));
        }
    }

    /** Reads the orders in the sequence of their records. Following the chains would miss the cache for each. */
    private void grow(final OrderRecords orders) {
        buckets = new int[2 * buckets.length];
        for (int record = orders.firstRecord(); record < orders.endRecord(); record = orders.recordAfter(record)) {
            if (orders.holdsOpenOrder(record)) {
                add(orders, record);
            }
        }
    }

    /**
     * Each lap of ids around the table begins at a bucket of its own. The multiplier is secret, so that a client cannot
     * build a long chain by choosing which orders to keep.
     */
    private int bucket(final long id) {
        final long lap = id >>> Integer.numberOfTrailingZeros(buckets.length);
        final long mixed = Long.reverseBytes(lap * multiplier) * multiplier;
        return (int) ((mixed >>> Integer.SIZE) + id) & buckets.length - 1;
    }
}
