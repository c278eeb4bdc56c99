package io.unidatum.exchange.engine;

/**
 * Maps hashes to record numbers, using open addressing with a load factor of at most one half. Each slot packs the hash
 * and the number into one word, so a miss typically reads one cache line and no record. The caller resolves hash
 * collisions by comparing the records.
 */
final class HashIndex {
    static final int NONE = -1;
    private static final int INITIAL_CAPACITY = 1 << 12;
    private static final long LOW = 0xffff_ffffL;

    /** A smaller table is kept at most one eighth full, which shortens probe sequences and costs less than 1 MiB. */
    private static final int SPARSE_CAPACITY = 1 << 17;

    /** Each slot holds the hash's low 32 bits in its upper half and the record number + 1 below; 0 if empty. */
    private long[] words = new long[INITIAL_CAPACITY];

    private int mask = INITIAL_CAPACITY - 1;
    private int size;

    int size() {
        return size;
    }

    /** Returns the first slot that matches the hash, or NONE. */
    int first(final long hash) {
        return search((int) hash & mask, hash);
    }

    /** Returns the next matching slot after the given one, or NONE. */
    int next(final int place, final long hash) {
        return search(place + 1 & mask, hash);
    }

    int number(final int place) {
        return (int) words[place] - 1;
    }

    /** Prefetches the home slot of a hash; see {@link Lookahead}. */
    long touch(final long hash) {
        return words[(int) hash & mask];
    }

    void add(final long hash, final int number) {
        if (++size > maxSize()) {
            grow();
        }
        put(word(hash, number));
    }

    /** Removes a record number, which must be present under this hash. */
    void remove(final long hash, final int number) {
        int hole = place(hash, number);
        int place = hole;
        while (true) {
            place = place + 1 & mask;
            final long word = words[place];
            if (word == 0) {
                break;
            }
            // Shift the entry back into the hole, unless the hole is before its home slot.
            final int home = (int) (word >>> Integer.SIZE) & mask;
            if ((place - home & mask) >= (place - hole & mask)) {
                words[hole] = word;
                hole = place;
            }
        }
        words[hole] = 0;
        size--;
    }

    private int search(final int start, final long hash) {
        final long[] table = words;
        int place = start;
        long word = table[place];
        while (word != 0) {
            if ((word >>> Integer.SIZE) == (hash & LOW)) {
                return place;
            }
            place = place + 1 & mask;
            word = table[place];
        }
        return NONE;
    }

    private int place(final long hash, final int number) {
        final long wanted = word(hash, number);
        int place = (int) hash & mask;
        while (words[place] != wanted) {
            place = place + 1 & mask;
        }
        return place;
    }

    private void put(final long word) {
        int place = (int) (word >>> Integer.SIZE) & mask;
        while (words[place] != 0) {
            place = place + 1 & mask;
        }
        words[place] = word;
    }

    private int maxSize() {
        return words.length < SPARSE_CAPACITY ? words.length / 8 : words.length / 2;
    }

    private void grow() {
        final long[] old = words;
        words = new long[old.length * 2];
        mask = words.length - 1;
        for (final long word : old) {
            if (word != 0) {
                put(word);
            }
        }
    }

    private static long word(final long hash, final int number) {
        return hash << Integer.SIZE | number + 1;
    }
}
