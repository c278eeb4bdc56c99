package io.unidatum.exchange.book;

/**
 * The orders of a {@link PooledOrderBook} by their ids: a hash table whose buckets are linked through the orders, so
 * that a look-up reads the table and the order, nothing else. Ids that follow each other have buckets side by side:
 * orders that came together are found in the same lines of the cache.
 */
final class OrderIds {
    private static final int INITIAL_CAPACITY = 1024;
    /** So many ids have buckets side by side. */
    private static final int BLOCK_BITS = 8;

    private static final int BLOCK_MASK = (1 << BLOCK_BITS) - 1;
    private static final int MARK_SHIFT = Long.SIZE - 3;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private PooledOrder[] buckets = new PooledOrder[INITIAL_CAPACITY];
    /**
     * A filter for each bucket: every id in it has set one of eight bits. So a new id is nearly always known to be new
     * without reading an order, and without a branch that the processor guesses wrong.
     */
    private byte[] marks = new byte[INITIAL_CAPACITY];

    private int shift = shiftFor(INITIAL_CAPACITY);
    private int size;
    /** Of all ids that were ever used: one above it need not be looked for. */
    private long highest = Long.MIN_VALUE;

    /** Ids in use. */
    int size() {
        return size;
    }

    /** The order with an id; null if there is none. */
    PooledOrder find(final long id) {
        PooledOrder order = buckets[bucket(id)];
        while (order != null && order.id != id) {
            order = order.nextInBucket;
        }
        return order;
    }

    /** Whether an order has an id. */
    boolean contains(final long id) {
        return id <= highest && (marks[bucket(id)] & mark(id)) != 0 && find(id) != null;
    }

    /** Adds an order whose id is not in use. */
    void add(final PooledOrder order) {
        if (size == buckets.length >> 1) {
            grow();
        }
        size++;
        highest = Math.max(highest, order.id);
        link(order);
    }

    /** Removes the order with an id and returns it; null if there is none. */
    PooledOrder take(final long id) {
        final int bucket = bucket(id);
        final PooledOrder first = buckets[bucket];
        if (first != null && first.id == id) {
            buckets[bucket] = first.nextInBucket;
            marks[bucket] = first.marksBehind;
            size--;
            return first;
        }
        for (PooledOrder before = first; before != null; before = before.nextInBucket) {
            final PooledOrder order = before.nextInBucket;
            if (order != null && order.id == id) {
                before.nextInBucket = order.nextInBucket;
                before.marksBehind = order.marksBehind;
                size--;
                return order;
            }
        }
        return null;
    }

    private void link(final PooledOrder order) {
        final int bucket = bucket(order.id);
        order.nextInBucket = buckets[bucket];
        buckets[bucket] = order;
        order.marksBehind = marks[bucket];
        marks[bucket] |= mark(order.id);
    }

    private void grow() {
        final PooledOrder[] old = buckets;
        buckets = new PooledOrder[old.length * 2];
        marks = new byte[buckets.length];
        shift = shiftFor(buckets.length);
        for (final PooledOrder first : old) {
            PooledOrder order = first;
            while (order != null) {
                final PooledOrder next = order.nextInBucket;
                link(order);
                order = next;
            }
        }
    }

    /**
     * Blocks are scattered by the golden ratio, which spreads consecutive numbers evenly. Its lower bits stir those of
     * the id, so that ids whose last bits are all the same are scattered, too.
     */
    private int bucket(final long id) {
        final int block = (int) ((id >>> BLOCK_BITS) * GOLDEN_RATIO >>> shift);
        return block ^ (int) id & BLOCK_MASK;
    }

    private static byte mark(final long id) {
        return (byte) (1 << (id * GOLDEN_RATIO >>> MARK_SHIFT));
    }

    private static int shiftFor(final int capacity) {
        return Long.SIZE - Integer.numberOfTrailingZeros(capacity);
    }
}
