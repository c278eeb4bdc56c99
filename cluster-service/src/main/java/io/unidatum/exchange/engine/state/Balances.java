package io.unidatum.exchange.engine.state;

import org.agrona.BitUtil;
import org.agrona.collections.MutableLong;

/**
 * An account's available and held balances. An account typically holds few assets, so balances are stored in a small
 * open-addressed table keyed by asset slot, with three words and no object per asset. Zero balances are dropped
 * whenever the table is resized, so its size follows what the account holds and not what it once held.
 */
public abstract class Balances {
    /** The sentinel index that marks the end of an iteration over the balances. */
    public static final int END = -1;

    private static final int WORDS = 3;
    private static final int AVAILABLE = 1;
    private static final int HELD = 2;
    private static final int INITIAL_ASSETS = 4;
    private static final long[] NOTHING = new long[WORDS];

    /** Tables of up to this many entries never shrink, so that emptying and refilling a balance allocates nothing. */
    private static final int SMALL_TABLE = 8;

    private static final int SHRINK_RATIO = 8;

    /** The number of non-zero balances of all accounts. */
    private final MutableLong exchangeCount;

    /** A power-of-two number of entries, each holding the asset slot + 1 (0 if empty), available and held. */
    private long[] table = NOTHING;

    /** The number of entries minus one. */
    private int mask;

    private int assets;
    private int nonZero;

    Balances(final MutableLong exchangeCount) {
        this.exchangeCount = exchangeCount;
    }

    /** The number of assets with a non-zero balance. */
    public final int balanceCount() {
        return nonZero;
    }

    public final boolean holds(final Asset asset) {
        return !isZero(table, find(asset));
    }

    /** Prefetches the first, middle and last word of the table; see {@code Lookahead}. */
    public final long touchBalances() {
        final long[] words = table;
        return words[0] + words[words.length >> 1] + words[words.length - 1];
    }

    public final long available(final Asset asset) {
        return table[find(asset) + AVAILABLE];
    }

    public final long held(final Asset asset) {
        return table[find(asset) + HELD];
    }

    /** Returns the available balance at an index from {@link #find}. Any change can invalidate the index. */
    public final long availableAt(final int place) {
        return table[place + AVAILABLE];
    }

    public final long heldAt(final int place) {
        return table[place + HELD];
    }

    public final int assetSlotAt(final int place) {
        return (int) table[place] - 1;
    }

    /** Begins an iteration over the indexes of the non-zero balances, in no particular order. */
    public final int firstBalance() {
        return nextBalance(-WORDS);
    }

    public final int nextBalance(final int place) {
        for (int next = place + WORDS; next < table.length; next += WORDS) {
            if (!isZero(table, next)) {
                return next;
            }
        }
        return END;
    }

    /** Adjusts the available balance. The caller must ensure that it does not become negative. */
    public final void addAvailable(final Asset asset, final long amount) {
        final int index = ensure(asset);
        table[index + AVAILABLE] += amount;
        recount(index, amount);
    }

    /** Moves an amount from the available balance to the held balance. A negative amount releases held funds. */
    public final void hold(final Asset asset, final long amount) {
        final int index = ensure(asset);
        table[index + AVAILABLE] -= amount;
        table[index + HELD] += amount;
    }

    public final void takeHeld(final Asset asset, final long amount) {
        final int index = find(asset);
        table[index + HELD] -= amount;
        recount(index, -amount);
    }

    /** Returns the index of the asset's entry, or of an empty one. The table always has an empty entry. */
    public final int find(final Asset asset) {
        final int home = (asset.slot & mask) * WORDS;
        return table[home] == asset.slot + 1 ? home : probe(asset);
    }

    private int probe(final Asset asset) {
        final long key = asset.slot + 1L;
        int place = asset.slot & mask;
        while (table[place * WORDS] != key && table[place * WORDS] != 0) {
            place = place + 1 & mask;
        }
        return place * WORDS;
    }

    private int ensure(final Asset asset) {
        final int index = find(asset);
        return table[index] == 0 ? insert(asset) : index;
    }

    private int insert(final Asset asset) {
        if ((assets + 1) * WORDS >= table.length) {
            resize();
        }
        final int index = find(asset);
        table[index] = asset.slot + 1L;
        assets++;
        return index;
    }

    /** Updates the counts after an entry's total has changed by an amount. */
    private void recount(final int index, final long amount) {
        final long total = table[index + AVAILABLE] + table[index + HELD];
        if (amount != 0 && (total == 0 || total == amount)) {
            count(total == 0 ? -1 : 1);
        }
    }

    private void count(final int change) {
        nonZero += change;
        exchangeCount.addAndGet(change);
        if (table.length > Math.max(SMALL_TABLE, nonZero * SHRINK_RATIO) * WORDS) {
            resize();
        }
    }

    private static boolean isZero(final long[] words, final int index) {
        return (words[index + AVAILABLE] | words[index + HELD]) == 0;
    }

    private void resize() {
        final long[] old = table;
        assets = 0;
        for (int i = 0; i < old.length; i += WORDS) {
            assets += isZero(old, i) ? 0 : 1;
        }
        final int places = old == NOTHING
                ? INITIAL_ASSETS
                : Math.max(SMALL_TABLE, BitUtil.findNextPositivePowerOfTwo(2 * (assets + 1)));
        table = new long[places * WORDS];
        mask = places - 1;
        for (int i = 0; i < old.length; i += WORDS) {
            if (!isZero(old, i)) {
                int place = (int) (old[i] - 1) & mask;
                while (table[place * WORDS] != 0) {
                    place = place + 1 & mask;
                }
                System.arraycopy(old, i, table, place * WORDS, WORDS);
            }
        }
    }
}
