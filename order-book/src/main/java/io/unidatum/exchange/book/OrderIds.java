package io.unidatum.exchange.book;

/**
 * Indexes the orders of a {@link PooledOrderBook} by id. The hash table is intrusive: buckets are chained through the
 * orders, so a lookup reads no separate entry objects. Consecutive ids map to nearby buckets, so the buckets of orders
 * that arrive together share cache lines.
 */
final class OrderIds {
    private static final int INITIAL_CAPACITY = 1024;
    /** Log2 of the number of consecutive ids that share a contiguous block of buckets. */
    private static final int BLOCK_BITS = 8;

    private static final int BLOCK_MASK = (1 << BLOCK_BITS) - 1;
    private static final int MARK_SHIFT = Long.SIZE - 3;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private PooledOrder[] buckets = new PooledOrder[INITIAL_CAPACITY];
    /**
     * An 8-bit Bloom filter per bucket, with one bit set for each id. It identifies almost every new id without reading
     * an order or mispredicting a branch.
     */
    private byte[] marks = new byte[INITIAL_CAPACITY];

    private int shift = shiftFor(INITIAL_CAPACITY);
    private int size;
    /** The highest id ever added. Higher ids need no lookup. */
    private long highest = Long.MIN_VALUE;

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
            marks[bucket] = first.successorMarks;
            size--;
            return first;
        }
        for (PooledOrder before = first; before != null; before = before.nextInBucket) {
            final PooledOrder order = before.nextInBucket;
            if (order != null && order.id == id) {
                before.nextInBucket = order.nextInBucket;
                before.successorMarks = order.successorMarks;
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
        order.successorMarks = marks[bucket];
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
     * Scatters blocks by Fibonacci hashing, which spreads consecutive numbers evenly. The block's hash is XORed with
     * the id's low bits, so ids with equal low bits are scattered too.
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
