package io.unidatum.exchange.engine.base;

/**
 * Maps hashes to record numbers. The caller resolves hash collisions by comparing the records.
 *
 * <p>The layout follows Folly's F14. A bucket has seven slots and one control word, which holds a seven-bit tag for
 * each occupied slot and the number of entries that overflowed into later buckets. The control words take two to four
 * bytes per entry, so they stay in the cache. A miss or a removal usually reads one of them and nothing else.
 */
public final class HashIndex {
    public static final int NONE = -1;

    private static final int INITIAL_BUCKETS = 1 << 9;
    private static final int LANES = 7;
    private static final int LANE_BITS = 3;
    /** The average number of entries per bucket at which the table grows. */
    private static final int MAX_LOAD = 4;

    private static final long ONE_PER_LANE = 0x0001_0101_0101_0101L;
    /** The high bit of a tag, which is set if its slot is occupied. */
    private static final long OCCUPIED = ONE_PER_LANE << 7;

    private static final long LAST_LANE = Long.highestOneBit(OCCUPIED);
    private static final long TAG_BITS = OCCUPIED - ONE_PER_LANE;
    private static final int OVERFLOW_SHIFT = LANES * Byte.SIZE;
    /** An overflow count that reaches this value is no longer exact, and so never changes again. */
    private static final int MAX_OVERFLOW = 0xff;

    private long[] controls = new long[INITIAL_BUCKETS];
    /**
     * Each slot holds the hash's low 32 bits above the record number. All buckets' first slots come first, then their
     * second slots, and so on. Buckets fill from their first slot, so the slots in use lie close together.
     */
    private long[] slots = new long[INITIAL_BUCKETS * LANES];

    private int mask = INITIAL_BUCKETS - 1;
    private int size;

    public int size() {
        return size;
    }

    /** Returns the first place that matches the hash, or NONE. */
    public int first(final long hash) {
        final int bucket = (int) hash & mask;
        final long control = controls[bucket];
        final long candidates = matches(control, (int) hash);
        return (candidates | overflow(control)) == 0 ? NONE : search(bucket, candidates, (int) hash);
    }

    /** Returns the next matching place after the given one, or NONE. */
    public int next(final int place, final long hash) {
        final int bucket = place >>> LANE_BITS;
        final long laterLanes = -1L << (laneOf(place) + 1) * Byte.SIZE;
        return search(bucket, matches(controls[bucket], (int) hash) & laterLanes, (int) hash);
    }

    public int number(final int place) {
        return (int) slots[slot(place >>> LANE_BITS, laneOf(place))];
    }

    /** Prefetches the control word of a hash; see {@code Lookahead}. */
    public long touch(final long hash) {
        return controls[(int) hash & mask];
    }

    /** Prefetches the slot that {@link #add} will most likely write. Call {@link #touch} first. */
    public long touchFreeSlot(final long hash) {
        final int bucket = (int) hash & mask;
        return slots[slot(bucket, firstLane(~controls[bucket] & OCCUPIED | LAST_LANE))];
    }

    /** Returns the number that {@link #first} will most likely find. It is 0 or a number that was once added. */
    public int likely(final long hash) {
        final int bucket = (int) hash & mask;
        return (int) slots[slot(bucket, firstLane(matches(controls[bucket], (int) hash) | LAST_LANE))];
    }

    /** Adds a record number, which must not be negative. */
    public void add(final long hash, final int number) {
        if (++size > controls.length * MAX_LOAD) {
            grow();
        }
        put((int) hash, number);
    }

    /** Removes a record number, which must be present under this hash. */
    public void remove(final long hash, final int number) {
        final int home = (int) hash & mask;
        final long control = controls[home];
        final long candidates = matches(control, (int) hash);
        if ((candidates & candidates - 1 | overflow(control)) == 0) {
            // The record is present, so the only candidate must be it.
            vacate(home, firstLane(candidates));
        } else {
            searchAndRemove(hash, number);
        }
        size--;
    }

    private void searchAndRemove(final long hash, final int number) {
        int place = first(hash);
        while (number(place) != number) {
            place = next(place, hash);
        }
        vacate(place >>> LANE_BITS, laneOf(place));
        for (int bucket = (int) hash & mask; bucket != place >>> LANE_BITS; bucket = bucket + 1 & mask) {
            countOverflow(bucket, -1);
        }
    }

    private int search(final int firstBucket, final long firstCandidates, final int hash) {
        int bucket = firstBucket;
        long candidates = firstCandidates;
        while (true) {
            for (; candidates != 0; candidates &= candidates - 1) {
                final int lane = firstLane(candidates);
                if (hashOf(slots[slot(bucket, lane)]) == hash) {
                    return bucket << LANE_BITS | lane;
                }
            }
            if (overflow(controls[bucket]) == 0 || (bucket + 1 - hash & mask) == 0) {
                return NONE;
            }
            bucket = bucket + 1 & mask;
            candidates = matches(controls[bucket], hash);
        }
    }

    private void put(final int hash, final int number) {
        int bucket = hash & mask;
        while ((~controls[bucket] & OCCUPIED) == 0) {
            countOverflow(bucket, 1);
            bucket = bucket + 1 & mask;
        }
        final int lane = firstLane(~controls[bucket] & OCCUPIED);
        controls[bucket] |= tag(hash) << lane * Byte.SIZE;
        slots[slot(bucket, lane)] = (long) hash << Integer.SIZE | number;
    }

    private void vacate(final int bucket, final int lane) {
        controls[bucket] &= ~(0xffL << lane * Byte.SIZE);
    }

    private void countOverflow(final int bucket, final long change) {
        if (overflow(controls[bucket]) != MAX_OVERFLOW) {
            controls[bucket] += change << OVERFLOW_SHIFT;
        }
    }

    private void grow() {
        final long[] oldControls = controls;
        final long[] oldSlots = slots;
        controls = new long[2 * oldControls.length];
        slots = new long[2 * oldSlots.length];
        mask = controls.length - 1;
        for (int bucket = 0; bucket < oldControls.length; bucket++) {
            for (long used = oldControls[bucket] & OCCUPIED; used != 0; used &= used - 1) {
                final long entry = oldSlots[firstLane(used) * oldControls.length + bucket];
                put(hashOf(entry), (int) entry);
            }
        }
    }

    private int slot(final int bucket, final int lane) {
        return lane * (mask + 1) + bucket;
    }

    /** Returns the {@link #OCCUPIED} bit of each lane that has the tag of this hash. */
    private static long matches(final long control, final int hash) {
        final long difference = control ^ tag(hash) * ONE_PER_LANE;
        return ~((difference & TAG_BITS) + TAG_BITS | difference) & OCCUPIED;
    }

    /** Takes the hash's high bits, because its low bits choose the bucket. */
    private static long tag(final int hash) {
        return hash >>> 25 | 0x80;
    }

    private static long overflow(final long control) {
        return control >>> OVERFLOW_SHIFT;
    }

    private static int firstLane(final long lanes) {
        return Long.numberOfTrailingZeros(lanes) >>> 3;
    }

    private static int laneOf(final int place) {
        return place & (1 << LANE_BITS) - 1;
    }

    private static int hashOf(final long entry) {
        return (int) (entry >>> Integer.SIZE);
    }
}
