package io.unidatum.exchange.engine.state.funds;

import io.unidatum.exchange.engine.base.ProgressCounter;
import java.util.stream.IntStream;

/**
 * Sorts the places of deposit records by their unsigned ids, with a most-significant-digit radix sort. Unlike a sort of
 * copies, it creates no object per record, and it can report its progress.
 */
final class DepositIdSort {
    private static final int ID_WORDS = DepositRegistry.SEQUENCE;
    private static final int RADIX = 1 << Byte.SIZE;
    private static final int MAX_INSERTION_SORT = 32;

    private final DepositRegistry.Image records;
    private final ProgressCounter progress;
    private final int[] places;
    private final int[] scratchPlaces;

    /** For each place, the word of its id that is being sorted. Reading it from the record would miss the cache. */
    private final long[] keys;

    private final long[] scratchKeys;

    private DepositIdSort(final DepositRegistry.Image records, final ProgressCounter progress) {
        this.records = records;
        this.progress = progress;
        places = IntStream.range(records.first(), records.first() + records.size())
                .toArray();
        scratchPlaces = new int[places.length];
        keys = new long[places.length];
        scratchKeys = new long[places.length];
    }

    static int[] places(final DepositRegistry.Image records, final ProgressCounter progress) {
        final DepositIdSort sort = new DepositIdSort(records, progress);
        sort.sort(0, records.size(), 0);
        return sort.places;
    }

    /** Sorts a range whose ids are equal in all bytes before the given one. */
    private void sort(final int from, final int to, final int digit) {
        final int word = digit / Long.BYTES;
        if (to - from < 2 || word == ID_WORDS) {
            return;
        }
        if (digit % Long.BYTES == 0) {
            for (int i = from; i < to; i++) {
                keys[i] = records.word(places[i], word);
            }
        }
        if (to - from <= MAX_INSERTION_SORT) {
            insertionSort(from, to);
            return;
        }
        final int[] ends = distribute(from, to, Long.SIZE - Byte.SIZE * (1 + digit % Long.BYTES));
        for (int value = 0; value < RADIX; value++) {
            sort(value == 0 ? from : ends[value - 1], ends[value], digit + 1);
        }
    }

    /** Groups a range by one byte of its keys, and returns the end of each group. */
    private int[] distribute(final int from, final int to, final int shift) {
        final int[] next = new int[RADIX + 1];
        next[0] = from;
        for (int i = from; i < to; i++) {
            next[digitOf(keys[i], shift) + 1]++;
        }
        for (int value = 0; value < RADIX; value++) {
            next[value + 1] += next[value];
        }
        for (int i = from; i < to; i++) {
            final int target = next[digitOf(keys[i], shift)]++;
            scratchPlaces[target] = places[i];
            scratchKeys[target] = keys[i];
            progress.step();
        }
        System.arraycopy(scratchPlaces, from, places, from, to - from);
        System.arraycopy(scratchKeys, from, keys, from, to - from);
        return next;
    }

    private void insertionSort(final int from, final int to) {
        for (int i = from + 1; i < to; i++) {
            final int place = places[i];
            final long key = keys[i];
            int hole = i;
            while (hole > from && isBefore(place, key, hole - 1)) {
                places[hole] = places[hole - 1];
                keys[hole] = keys[hole - 1];
                hole--;
            }
            places[hole] = place;
            keys[hole] = key;
        }
    }

    private boolean isBefore(final int place, final long key, final int index) {
        int order = Long.compareUnsigned(key, keys[index]);
        for (int word = 0; order == 0 && word < ID_WORDS; word++) {
            order = Long.compareUnsigned(records.word(place, word), records.word(places[index], word));
        }
        return order < 0;
    }

    private static int digitOf(final long key, final int shift) {
        return (int) (key >>> shift) & RADIX - 1;
    }
}
