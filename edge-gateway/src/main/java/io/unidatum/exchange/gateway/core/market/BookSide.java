package io.unidatum.exchange.gateway.core.market;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * One side of an aggregated book, best price first. Feed snapshots may be truncated. Levels beyond the cut-off are
 * known only if they have changed since, so they stay hidden until a snapshot covers them. Not thread safe.
 */
public final class BookSide {
    private final NavigableMap<Long, Long> levels;
    private final boolean bids;
    private boolean isCut;
    private long cut;

    BookSide(final boolean bids) {
        this.bids = bids;
        final Comparator<Long> bestFirst = bids ? Comparator.reverseOrder() : Comparator.naturalOrder();
        this.levels = new TreeMap<>(bestFirst);
    }

    /** Applies a snapshot. {@code changed}, if not null, receives each level that differs from before. */
    void reset(final FeedMessage.Levels snapshot, final boolean isTruncated, final BiConsumer<Long, Long> changed) {
        final int count = snapshot.prices().length;
        isCut = isTruncated && count > 0;
        cut = count == 0 ? 0 : snapshot.prices()[count - 1];
        final NavigableMap<Long, Long> known = known();
        final Map<Long, Long> before = changed == null ? Map.of() : new HashMap<>(known);
        known.clear();
        for (int i = 0; i < count; i++) {
            levels.put(snapshot.prices()[i], snapshot.quantities()[i]);
        }
        if (changed != null) {
            levels.forEach((price, quantity) -> {
                if (!quantity.equals(before.remove(price))) {
                    changed.accept(price, quantity);
                }
            });
            before.keySet().forEach(price -> changed.accept(price, 0L));
        }
    }

    void apply(final FeedMessage.Levels changes) {
        for (int i = 0; i < changes.prices().length; i++) {
            if (changes.quantities()[i] == 0) {
                levels.remove(changes.prices()[i]);
            } else {
                levels.put(changes.prices()[i], changes.quantities()[i]);
            }
        }
    }

    /** Discards all levels, which may be stale after a gap. */
    void clear() {
        levels.clear();
    }

    /** The best levels, best first. */
    public FeedMessage.Levels top(final int depth) {
        final NavigableMap<Long, Long> known = known();
        // Use the size of the full map, because size() of a sub-map takes linear time.
        final int max = Math.min(depth, levels.size());
        final long[] prices = new long[max];
        final long[] quantities = new long[max];
        int count = 0;
        final Iterator<Map.Entry<Long, Long>> best = known.entrySet().iterator();
        while (count < max && best.hasNext()) {
            final Map.Entry<Long, Long> level = best.next();
            prices[count] = level.getKey();
            quantities[count++] = level.getValue();
        }
        return count == max
                ? new FeedMessage.Levels(prices, quantities)
                : new FeedMessage.Levels(Arrays.copyOf(prices, count), Arrays.copyOf(quantities, count));
    }

    private NavigableMap<Long, Long> known() {
        return isCut ? levels.headMap(cut, true) : levels;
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
}
