package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.base.KeyedHash;

/**
 * Indexes open orders by id. A bucket refers directly to its newest order, and any others are chained from there. Ids
 * are sequential, so the hash keeps neighbouring ids in neighbouring buckets, and adding an order reads no other.
 */
final class OrderIndex {
    private static final int INITIAL_CAPACITY = 1 << 12;
    /** Log2 of the number of consecutive ids that share a block of buckets. */
    private static final int BLOCK_BITS = 8;

    private final KeyedHash hashing;
    private EngineOrder[] buckets = new EngineOrder[INITIAL_CAPACITY];
    private int size;

    OrderIndex(final KeyedHash hashing) {
        this.hashing = hashing;
    }

    int size() {
        return size;
    }

    /** The open order with an id; null if there is none. */
    EngineOrder find(final long id) {
        EngineOrder order = likely(id);
        while (order != null && order.id != id) {
            order = order.nextInBucket;
        }
        return order;
    }

    /** Returns the order that most likely has this id, or null, without reading any order. */
    EngineOrder likely(final long id) {
        return buckets[bucket(id)];
    }

    void add(final EngineOrder order) {
        if (++size > buckets.length / 2) {
            grow();
        }
        link(order);
    }

    void remove(final EngineOrder order) {
        final int bucket = bucket(order.id);
        EngineOrder before = buckets[bucket];
        if (before == order) {
            buckets[bucket] = order.nextInBucket;
        } else {
            while (before.nextInBucket != order) {
                before = before.nextInBucket;
            }
            before.nextInBucket = order.nextInBucket;
        }
        size--;
    }

    private void link(final EngineOrder order) {
        final int bucket = bucket(order.id);
        order.nextInBucket = buckets[bucket];
        buckets[bucket] = order;
    }

    private void grow() {
        final EngineOrder[] old = buckets;
        buckets = new EngineOrder[2 * old.length];
        for (final EngineOrder first : old) {
            EngineOrder order = first;
            while (order != null) {
                final EngineOrder next = order.nextInBucket;
                link(order);
                order = next;
            }
        }
    }

    /** The hash is keyed, so that a client cannot build a long chain by choosing which orders to keep. */
    private int bucket(final long id) {
        return (int) (hashing.of(id >>> BLOCK_BITS, 0) + id) & buckets.length - 1;
    }
}
