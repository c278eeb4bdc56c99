package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.protocol.FeedLayout;
import java.util.Arrays;
import org.agrona.BitUtil;

/**
 * The best levels on one side of an aggregated book. A deep book is held only down to a cut-off price, which is set by
 * a truncated snapshot or by the limit of {@link #CAPACITY} levels. Changes beyond the cut-off are ignored until a
 * snapshot extends it. Not thread safe.
 */
public final class BookSide {
    /**
     * The maximum number of levels held. It is twice the depth served to clients, so that deeper levels can replace
     * those that are removed between snapshots.
     */
    static final int CAPACITY = 2 * FeedLayout.MAX_SNAPSHOT_LEVELS;

    private static final int INITIAL_CAPACITY = 16;
    private static final long NOT_CUT = Long.MIN_VALUE;

    private final boolean bids;

    /**
     * The prices in ascending order, negated for asks. The best level comes last, so that the most frequent changes
     * shift the fewest elements.
     */
    private long[] keys = new long[INITIAL_CAPACITY];

    private long[] sizes = new long[INITIAL_CAPACITY];
    private int levelCount;

    /** The key of the cut-off. All levels with this key or a higher one are known. */
    private long cut = NOT_CUT;

    BookSide(final boolean bids) {
        this.bids = bids;
    }

    /** Whether the book may have levels beyond those held here. */
    boolean isCut() {
        return cut != NOT_CUT;
    }

    /** Replaces all levels by those of a snapshot. */
    void reset(final FeedMessage.Levels snapshot, final boolean isTruncated) {
        levelCount = snapshot.prices().length;
        ensureCapacity(levelCount);
        for (int depth = 0; depth < levelCount; depth++) {
            keys[levelCount - 1 - depth] = signed(snapshot.prices()[depth]);
            sizes[levelCount - 1 - depth] = snapshot.quantities()[depth];
        }
        cut = cutOf(snapshot, isTruncated);
    }

    /** Applies a snapshot of the current sequence if it reaches beyond the cut-off, and returns whether it does. */
    boolean extend(final FeedMessage.Levels snapshot, final boolean isTruncated) {
        final boolean isDeeper = cutOf(snapshot, isTruncated) < cut;
        if (isDeeper) {
            reset(snapshot, isTruncated);
        }
        return isDeeper;
    }

    void apply(final FeedMessage.Levels changes) {
        for (int i = 0; i < changes.prices().length; i++) {
            final long key = signed(changes.prices()[i]);
            if (key >= cut) {
                set(key, changes.quantities()[i]);
            }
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
        if (levelCount > CAPACITY) {
            moveTail(1, 0);
            cut = keys[0];
        }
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

    private long cutOf(final FeedMessage.Levels snapshot, final boolean isTruncated) {
        final int count = snapshot.prices().length;
        return isTruncated && count > 0 ? signed(snapshot.prices()[count - 1]) : NOT_CUT;
    }

    /** Converts a price to its key, or a key to its price. */
    private long signed(final long value) {
        return bids ? value : -value;
    }
}
