package io.unidatum.exchange.engine;

/**
 * An account's available and held balances. An account typically holds few assets, so balances are stored in a small
 * open-addressed table keyed by asset slot, with three words and no object per asset.
 */
abstract class Balances {
    private static final int WORDS = 3;
    private static final int AVAILABLE = 1;
    private static final int HELD = 2;
    private static final int INITIAL_ASSETS = 4;
    private static final long[] NOTHING = new long[WORDS];

    /** A power-of-two number of entries, each holding the asset slot + 1 (0 if empty), available and held. */
    private long[] table = NOTHING;

    private int assets;

    /** Prefetches the first, middle and last word of the table; see {@link Lookahead}. */
    final long touchBalances() {
        final long[] words = table;
        return words[0] + words[words.length >> 1] + words[words.length - 1];
    }

    final long available(final Asset asset) {
        return table[find(asset) + AVAILABLE];
    }

    final long held(final Asset asset) {
        return table[find(asset) + HELD];
    }

    /** Returns the available balance at an index from {@link #find}. Adding an asset can invalidate the index. */
    final long availableAt(final int place) {
        return table[place + AVAILABLE];
    }

    final long heldAt(final int place) {
        return table[place + HELD];
    }

    /** Adjusts the available balance. The caller must ensure that it does not become negative. */
    final void addAvailable(final Asset asset, final long amount) {
        final int index = ensure(asset);
        table[index + AVAILABLE] += amount;
    }

    /** Moves from available to held; a negative amount moves back. */
    final void hold(final Asset asset, final long amount) {
        final int index = ensure(asset);
        table[index + AVAILABLE] -= amount;
        table[index + HELD] += amount;
    }

    final void takeHeld(final Asset asset, final long amount) {
        table[find(asset) + HELD] -= amount;
    }

    /** Returns the index of the asset's entry, or of an empty one. The table always has an empty entry. */
    final int find(final Asset asset) {
        final long[] words = table;
        final long key = asset.slot + 1L;
        final int mask = words.length / WORDS - 1;
        int place = asset.slot & mask;
        while (words[place * WORDS] != key && words[place * WORDS] != 0) {
            place = place + 1 & mask;
        }
        return place * WORDS;
    }

    private int ensure(final Asset asset) {
        int index = find(asset);
        if (table[index] == 0) {
            if ((assets + 1) * WORDS >= table.length) {
                grow();
                index = find(asset);
            }
            table[index] = asset.slot + 1L;
            assets++;
        }
        return index;
    }

    private void grow() {
        final long[] old = table;
        final int places = Math.max(INITIAL_ASSETS, old.length / WORDS * 2);
        table = new long[places * WORDS];
        for (int i = 0; i < old.length; i += WORDS) {
            if (old[i] != 0) {
                int place = (int) (old[i] - 1) & places - 1;
                while (table[place * WORDS] != 0) {
                    place = place + 1 & places - 1;
                }
                System.arraycopy(old, i, table, place * WORDS, WORDS);
            }
        }
    }
}
