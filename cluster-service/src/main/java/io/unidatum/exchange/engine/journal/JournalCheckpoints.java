package io.unidatum.exchange.engine.journal;

import io.unidatum.exchange.engine.base.EngineLimits;

/**
 * A bounded list of timestamped journal positions, oldest first. It determines which part of the journal is older than
 * the retention margin.
 */
public final class JournalCheckpoints {
    private static final long MIN_INTERVAL_NS = 1_000_000_000L;
    private static final int INTERVALS_PER_MARGIN = 128;
    private static final int NONE = -1;

    private final long[] times = new long[EngineLimits.MAX_JOURNAL_CHECKPOINTS];
    private final long[] sequences = new long[EngineLimits.MAX_JOURNAL_CHECKPOINTS];
    private final long[] positions = new long[EngineLimits.MAX_JOURNAL_CHECKPOINTS];
    private int size;

    public int size() {
        return size;
    }

    public long time(final int index) {
        return times[index];
    }

    public long sequence(final int index) {
        return sequences[index];
    }

    public long position(final int index) {
        return positions[index];
    }

    /** Whether enough time has passed since the newest checkpoint to add another. */
    boolean isDue(final long now, final long marginNs) {
        return size == 0 || now - times[size - 1] >= Math.max(MIN_INTERVAL_NS, marginNs / INTERVALS_PER_MARGIN);
    }

    /** Appends a checkpoint, evicting the second oldest if the list is full. */
    public void add(final long time, final long sequence, final long position) {
        if (size == times.length) {
            remove(1, 2);
        }
        times[size] = time;
        sequences[size] = sequence;
        positions[size] = position;
        size++;
    }

    /** The index of the newest checkpoint at or before a time; -1 if there is none. */
    int newestUpTo(final long time) {
        for (int i = size - 1; i >= 0; i--) {
            if (times[i] <= time) {
                return i;
            }
        }
        return NONE;
    }

    /** Drops the checkpoints below a sequence, except for the newest of them. */
    void dropBelow(final long sequence) {
        int below = 0;
        while (below < size && sequences[below] < sequence) {
            below++;
        }
        if (below > 1) {
            remove(0, below - 1);
        }
    }

    private void remove(final int from, final int to) {
        final int moved = size - to;
        System.arraycopy(times, to, times, from, moved);
        System.arraycopy(sequences, to, sequences, from, moved);
        System.arraycopy(positions, to, positions, from, moved);
        size -= to - from;
    }
}
