package io.unidatum.exchange.client.market;

import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongHashSet;

/** The distinct prices on one side whose levels have changed, in the order of their first change. Not thread safe. */
public final class TouchedLevels {
    /** The most prices that are recorded in full. A larger {@link #size()} means that some are missing. */
    public static final int MAX_SIZE = 4_000;

    /** Larger collections are replaced after use, because clearing a set takes time in proportion to its capacity. */
    private static final int MAX_REUSED_SIZE = 128;

    private LongArrayList prices = new LongArrayList();
    private LongHashSet seen = new LongHashSet();

    TouchedLevels() {}

    /**
     * Records a changed price. Recording stops once the prices no longer fit into one update, because a snapshot is
     * then sent instead.
     */
    void add(final long price) {
        if (size() <= MAX_SIZE && seen.add(price)) {
            prices.addLong(price);
        }
    }

    public int size() {
        return prices.size();
    }

    public long price(final int index) {
        return prices.getLong(index);
    }

    void clear() {
        if (size() > MAX_REUSED_SIZE) {
            prices = new LongArrayList();
            seen = new LongHashSet();
        } else {
            prices.clear();
            seen.clear();
        }
    }
}
