package io.unidatum.exchange.gateway.core.market;

import java.util.Arrays;
import org.agrona.BitUtil;

/**
 * The best levels on one side of a book, as a {@link LevelTap} reports them. This small copy lets the hub's event loop
 * serve subscribers and queries without waiting for the read model, which has the whole book. Not thread safe.
 */
public final class BestLevels {
    /** The number of levels held of a deeper book. */
    static final int CAPACITY = 2 * MarketHub.MAX_LEVELS;

    private static final int INITIAL_CAPACITY = 16;

    private final boolean bids;

    /**
     * The prices in ascending order, negated for asks. The best level comes last, so that the most frequent changes
     * shift the fewest elements.
     */
    private long[] keys = new long[INITIAL_CAPACITY];

    private long[] sizes = new long[INITIAL_CAPACITY];
    private int levelCount;

    BestLevels(final boolean bids) {
        this.bids = bids;
    }

    /** Whether the book may have levels beyond those held here. */
    boolean isCut() {
        return levelCount == CAPACITY;
    }

    /** Replaces all levels by those of a snapshot. */
    void reset(final FeedMessage.Levels snapshot) {
        levelCount = snapshot.prices().length;
        ensureCapacity(levelCount);
        for (int depth = 0; depth < levelCount; depth++) {
            keys[levelCount - 1 - depth] = signed(snapshot.prices()[depth]);
            sizes[levelCount - 1 - depth] = snapshot.quantities()[depth];
        }
    }

    void apply(final FeedMessage.Levels changes) {
        for (int i = 0; i < changes.prices().length; i++) {
            set(signed(changes.prices()[i]), changes.quantities()[i]);
        }
        if (levelCount > CAPACITY) {
            moveTail(levelCount - CAPACITY, 0);
        }
    }

    /** The best levels, best first. */
    public FeedMessage.Levels top(final int depth) {
        final int count = Math.min(depth, levelCount);
        final FeedMessage.Levels best = new FeedMessage.Levels(new long[count], new long[count]);
        for (int i = 0; i < count; i++) {
            best.prices()[i] = signed(keys[levelCount - 1 - i]);
            best.quantities()[i] = sizes[levelCount - 1 - i];
        }
        return best;
    }

    /** The changes that turn the current levels into those of a snapshot. */
    FeedMessage.Levels changesTo(final FeedMessage.Levels snapshot) {
        return changes(top(levelCount), snapshot);
    }

    /** The changes that turn one list of levels into another, best first; quantity 0 for a level that is gone. */
    FeedMessage.Levels changes(final FeedMessage.Levels before, final FeedMessage.Levels after) {
        final int max = before.prices().length + after.prices().length;
        final long[] prices = new long[max];
        final long[] quantities = new long[max];
        int count = 0;
        int i = 0;
        int j = 0;
        while (i < before.prices().length || j < after.prices().length) {
            final int order = order(before.prices(), i, after.prices(), j);
            if (order < 0) {
                prices[count++] = before.prices()[i++];
            } else if (order > 0) {
                prices[count] = after.prices()[j];
                quantities[count++] = after.quantities()[j++];
            } else {
                if (before.quantities()[i] != after.quantities()[j]) {
                    prices[count] = after.prices()[j];
                    quantities[count++] = after.quantities()[j];
                }
                i++;
                j++;
            }
        }
        return new FeedMessage.Levels(Arrays.copyOf(prices, count), Arrays.copyOf(quantities, count));
    }

    private int order(final long[] before, final int i, final long[] after, final int j) {
        if (i == before.length) {
            return 1;
        }
        if (j == after.length) {
            return -1;
        }
        return bids ? Long.compare(after[j], before[i]) : Long.compare(before[i], after[j]);
    }

    private void set(final long key, final long quantity) {
        final int found = Arrays.binarySearch(keys, 0, levelCount, key);
        if (found < 0) {
            if (quantity != 0) {
                insert(-found - 1, key, quantity);
            }
        } else if (quantity == 0) {
            moveTail(found + 1, found);
        } else {
            sizes[found] = quantity;
        }
    }

    private void insert(final int index, final long key, final long quantity) {
        ensureCapacity(levelCount + 1);
        moveTail(index, index + 1);
        keys[index] = key;
        sizes[index] = quantity;
    }

    private void moveTail(final int from, final int to) {
        System.arraycopy(keys, from, keys, to, levelCount - from);
        System.arraycopy(sizes, from, sizes, to, levelCount - from);
        levelCount += to - from;
    }

    private void ensureCapacity(final int count) {
        if (count > keys.length) {
            keys = Arrays.copyOf(keys, BitUtil.findNextPositivePowerOfTwo(count));
            sizes = Arrays.copyOf(sizes, keys.length);
        }
    }

    /** Converts a price to its key, or a key to its price. */
    private long signed(final long value) {
        return bids ? value : -value;
    }
}
