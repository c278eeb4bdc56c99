package io.unidatum.exchange.engine.state.requests;

import java.util.Arrays;

/**
 * A hash index from request ids to records, with lazy expiry.
 *
 * <p>The table consists of lines of eight words. Seven are entries, each packing part of the hash, the expiry tick and
 * the record number. The remaining word holds the tick until which the line has overflowed into the next one. An
 * expired entry counts as free, so expiring a tick's requests requires no removals from the index.
 */
final class RequestIndex {
    static final int NONE = -1;
    private static final int LINE_SHIFT = 3;
    private static final int LINE_WORDS = 1 << LINE_SHIFT;
    private static final int INITIAL_LINES = 1 << 9;
    /** The average number of records per line above which the table grows. */
    private static final int MEAN_RECORDS = 4;

    /**
     * A table of fewer lines grows at half that average, which costs at most 4 MiB. Lines then rarely overflow, so a
     * lookup rarely needs one that was not prefetched.
     */
    private static final int SPARSE_LINES = 1 << 17;

    private static final int NUMBER_BITS = 24;
    private static final int TICK_BITS = 28;
    private static final long NUMBER_MASK = (1L << NUMBER_BITS) - 1;
    private static final long TICK_MASK = (1L << TICK_BITS) - 1;
    private static final long HASH_MASK = -1L << NUMBER_BITS + TICK_BITS;

    private final RequestTable table;
    private long[] words = new long[INITIAL_LINES * LINE_WORDS];
    private int lineMask = INITIAL_LINES - 1;
    private int sweptLine;

    RequestIndex(final RequestTable table) {
        this.table = table;
    }

    /** Returns the record number of a request that has not expired, or NONE. */
    int find(final long hash, final long idHigh, final long idLow, final long currentTick) {
        final long[] lines = words;
        int line = (int) hash & lineMask;
        while (true) {
            final int start = line << LINE_SHIFT;
            // Constant bounds let the compiler unroll the loop completely.
            for (int i = 1; i < LINE_WORDS; i++) {
                final long word = lines[start + i];
                if (((word ^ hash) & HASH_MASK) == 0 && isRecord(word, idHigh, idLow, currentTick)) {
                    return (int) (word & NUMBER_MASK);
                }
            }
            if (lines[start] < currentTick) {
                return NONE;
            }
            line = line + 1 & lineMask;
        }
    }

    /** Prefetches the line for a hash; see {@code Lookahead}. */
    long touch(final long hash) {
        final int start = ((int) hash & lineMask) << LINE_SHIFT;
        return words[start] + words[start + LINE_WORDS - 1];
    }

    /** Adds a record, which must not already be present. */
    void add(final long hash, final int number, final long tick, final long currentTick) {
        final long word = hash & HASH_MASK | (tick & TICK_MASK) << NUMBER_BITS | number;
        int line = (int) hash & lineMask;
        while (true) {
            final int start = line << LINE_SHIFT;
            for (int i = 1; i < LINE_WORDS; i++) {
                if (isFree(words[start + i], currentTick)) {
                    words[start + i] = word;
                    return;
                }
            }
            words[start] = Math.max(words[start], tick);
            line = line + 1 & lineMask;
        }
    }

    /** Removes a record, which must be present. */
    void remove(final long hash, final int number) {
        int line = (int) hash & lineMask;
        while (true) {
            final int start = line << LINE_SHIFT;
            for (int i = start + 1; i < start + LINE_WORDS; i++) {
                if (((words[i] ^ hash) & HASH_MASK) == 0 && (words[i] & NUMBER_MASK) == number && words[i] != 0) {
                    words[i] = 0;
                    return;
                }
            }
            line = line + 1 & lineMask;
        }
    }

    /**
     * Clears the expired entries of one line, cycling through the table. Entries store only the low bits of their tick,
     * so they must be cleared before wrap-around makes them appear live again.
     */
    void sweep(final long currentTick) {
        final int start = sweptLine << LINE_SHIFT;
        for (int i = start + 1; i < start + LINE_WORDS; i++) {
            if (isFree(words[i], currentTick)) {
                words[i] = 0;
            }
        }
        sweptLine = sweptLine + 1 & lineMask;
    }

    void clear() {
        Arrays.fill(words, 0);
    }

    /** Whether the table must grow to hold this many records. */
    boolean isSmallFor(final int records) {
        final int lines = lineMask + 1;
        return records > lines * (lines < SPARSE_LINES ? MEAN_RECORDS / 2 : MEAN_RECORDS);
    }

    /** Replaces the table with an empty one of twice the size. The caller must add all records again. */
    void grow() {
        words = new long[words.length * 2];
        lineMask = words.length / LINE_WORDS - 1;
        sweptLine = 0;
    }

    /** Checks the id and expiry in the record itself, because the index entry may be stale. */
    private boolean isRecord(final long word, final long idHigh, final long idLow, final long currentTick) {
        final int number = (int) (word & NUMBER_MASK);
        return word != 0
                && table.get(number, RequestTable.REQUEST_ID_LOW) == idLow
                && table.get(number, RequestTable.REQUEST_ID_HIGH) == idHigh
                && RequestWheel.tick(table.get(number, RequestTable.VALID_UNTIL)) >= currentTick;
    }

    private static boolean isFree(final long word, final long currentTick) {
        // A live entry is at most one wheel turn ahead, so a larger difference means that it has expired.
        return word == 0 || ((word >>> NUMBER_BITS) - currentTick & TICK_MASK) > RequestWheel.TICKS;
    }
}
