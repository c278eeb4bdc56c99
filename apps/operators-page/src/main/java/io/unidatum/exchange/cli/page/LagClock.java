package io.unidatum.exchange.cli.page;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Converts a lag in events into a duration, by recording when each journal sequence was first observed. Not thread
 * safe.
 */
final class LagClock {
    private static final int MAX_SAMPLES = 20_000;

    private final NavigableMap<Long, Long> seenNs = new TreeMap<>();

    void note(final long sequence, final long nowNs) {
        seenNs.putIfAbsent(sequence, nowNs);
        if (seenNs.size() > MAX_SAMPLES) {
            seenNs.pollFirstEntry();
        }
    }

    /** Returns a lower bound on the age of the first event after the given sequence, in milliseconds. */
    long lagMs(final long sequence, final long nowNs) {
        final Map.Entry<Long, Long> next = seenNs.higherEntry(sequence);
        return next == null ? 0 : TimeUnit.NANOSECONDS.toMillis(nowNs - next.getValue());
    }
}
