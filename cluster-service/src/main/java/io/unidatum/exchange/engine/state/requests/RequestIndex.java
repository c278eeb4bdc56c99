package io.unidatum.exchange.engine.state.requests;

import io.unidatum.exchange.engine.base.KeyedHash;
import java.util.Arrays;

/**
 * A hash index from request ids to records, with lazy expiry.
 *
 * <p>The table consists of lines of eight words. Seven are entries, each packing part of the hash, the expiry tick and
 * the record number. The remaining word holds the tick until which the line has overflowed into the next one. An
 * expired entry counts as free, so expiring a tick's requests requires no removals from the index.
 *
 * <p>The lines are divided into shards, which grow one at a time. All nodes grow at the same command, so rehashing
 * millions of records at once would stop the exchange.
 */
final class RequestIndex {
    static final int NONE = -1;
    private static final int LINE_SHIFT = 3;
    private static final int LINE_WORDS = 1 << LINE_SHIFT;
    private static final int SHARDS = 1 << 9;
    private static final int SHARD_SHIFT = 32;
    private static final int INITIAL_LINES = 1 << 4;
    private static final int GROWTH_SPREAD_DIVISOR = 8;
    /** The average number of records per line above which the table grows. */
    private static final int MEAN_RECORDS = 4;

    /**
     * A table of fewer lines grows at half that average, which costs at most 4 MiB. Lines then rarely overflow, so a
     * lookup rarely needs one that was not prefetched.
     */
    private static final int SPARSE_LINES = 1 << 17;

    private static final int NUMBER_BITS = 25;
    private static final int TICK_BITS = 28;
    private static final long NUMBER_MASK = (1L << NUMBER_BITS) - 1;
    private static final long TICK_MASK = (1L << TICK_BITS) - 1;
    private static final long HASH_MASK = -1L << NUMBER_BITS + TICK_BITS;

    private final RequestTable table;
    private final KeyedHash hashing;
    private final long[][] shards = new long[SHARDS][INITIAL_LINES * LINE_WORDS];
    private int growingShard;
    private int growthSize = growthSize(0);
    private long sweeps;

    RequestIndex(final RequestTable table, final KeyedHash hashing) {
        this.table = table;
        this.hashing = hashing;
    }

    /** Returns the record number of a request that has not expired, or NONE. */
    int find(final long idHigh, final long idLow, final long currentTick) {
        final long hash = hashing.of(idHigh, idLow);
        final long[] words = shardOf(hash);
        for (int line = (int) hash; ; line++) {
            final int start = lineStart(words, line);
            // Constant bounds let the compiler unroll the loop completely.
            for (int i = 1; i < LINE_WORDS; i++) {
                final long word = words[start + i];
                if (((word ^ hash) & HASH_MASK) == 0 && isRecord(word, idHigh, idLow, currentTick)) {
                    return (int) (word & NUMBER_MASK);
                }
            }
            if (words[start] < currentTick) {
                return NONE;
            }
        }
    }

    /** Prefetches the line for a hash; see {@code Lookahead}. */
    long touch(final long hash) {
        final long[] words = shardOf(hash);
        final int start = lineStart(words, (int) hash);
        return words[start] + words[start + LINE_WORDS - 1];
    }

    /** Adds a record that has its id and validUntil. It must not already be present. */
    void add(final int number, final long currentTick) {
        final long hash = hash(number);
        final long tick = RequestWheel.tick(table.get(number, RequestTable.VALID_UNTIL));
        final long word = hash & HASH_MASK | (tick & TICK_MASK) << NUMBER_BITS | number;
        final long[] words = shardOf(hash);
        for (int line = (int) hash; ; line++) {
            final int start = lineStart(words, line);
            for (int i = 1; i < LINE_WORDS; i++) {
                if (isFree(words[start + i], currentTick)) {
                    words[start + i] = word;
                    return;
                }
            }
            words[start] = Math.max(words[start], tick);
        }
    }

    /** Removes a record, which must be present. */
    void remove(final int number, final long currentTick) {
        final long hash = hash(number);
        final long[] words = shardOf(hash);
        for (int line = (int) hash; ; line++) {
            final int start = lineStart(words, line);
            for (int i = start + 1; i < start + LINE_WORDS; i++) {
                if ((words[i] & NUMBER_MASK) == number && !isFree(words[i], currentTick)) {
                    words[i] = 0;
                    return;
                }
            }
        }
    }

    /**
     * Clears the expired entries of one line, cycling through the shards. Entries store only the low bits of their
     * tick, so they must be cleared before wrap-around makes them appear live again.
     */
    void sweep(final long currentTick) {
        final long[] words = shards[(int) (sweeps % SHARDS)];
        final int start = lineStart(words, (int) (sweeps++ / SHARDS));
        for (int i = start + 1; i < start + LINE_WORDS; i++) {
            if (isFree(words[i], currentTick)) {
                words[i] = 0;
            }
        }
    }

    void clear() {
        for (final long[] words : shards) {
            Arrays.fill(words, 0);
        }
    }

    /** Makes room for one more record, which brings their number to {@code records}. Doubles at most one shard. */
    void reserve(final int records, final long currentTick) {
        if (records > growthSize) {
            grow(growingShard, currentTick);
            growingShard = (growingShard + 1) % SHARDS;
            growthSize = growthSize(growingShard);
        }
    }

    /** Returns the number of records above which a shard grows. The last waits for an eighth more than the first. */
    private int growthSize(final int shard) {
        final int lines = SHARDS * (shards[shard].length / LINE_WORDS);
        final int records = lines * (lines < SPARSE_LINES ? MEAN_RECORDS / 2 : MEAN_RECORDS);
        return records + records / GROWTH_SPREAD_DIVISOR / SHARDS * shard;
    }

    private void grow(final int shard, final long currentTick) {
        final long[] old = shards[shard];
        shards[shard] = new long[2 * old.length];
        for (int i = 0; i < old.length; i++) {
            if (i % LINE_WORDS != 0 && !isFree(old[i], currentTick)) {
                add((int) (old[i] & NUMBER_MASK), currentTick);
            }
        }
    }

    private long hash(final int number) {
        return hashing.of(
                table.get(number, RequestTable.REQUEST_ID_HIGH), table.get(number, RequestTable.REQUEST_ID_LOW));
    }

    private long[] shardOf(final long hash) {
        return shards[(int) (hash >>> SHARD_SHIFT) & SHARDS - 1];
    }

    /** Returns the offset of a line. The number wraps around at the end of the shard. */
    private static int lineStart(final long[] words, final int line) {
        return line << LINE_SHIFT & words.length - 1;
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
