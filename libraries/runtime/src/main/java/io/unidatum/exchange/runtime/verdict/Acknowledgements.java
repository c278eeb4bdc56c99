package io.unidatum.exchange.runtime.verdict;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/** Records the times of order acknowledgements since the last fault, to detect and measure recovery. Thread safe. */
public final class Acknowledgements {
    private record Acknowledgement(long invokedNs, long completedNs) {}

    private final Queue<Acknowledgement> acknowledgements = new ConcurrentLinkedQueue<>();
    private final LongAdder total = new LongAdder();

    /** Records an acknowledgement. Both times are {@link System#nanoTime()} values. */
    public void add(final long invokedNs, final long completedNs) {
        acknowledgements.add(new Acknowledgement(invokedNs, completedNs));
        total.increment();
    }

    /** The number of orders acknowledged since the load began. */
    public long total() {
        return total.sum();
    }

    /** The number of orders acknowledged since the last fault. */
    public int count() {
        return acknowledgements.size();
    }

    /** Discards the recorded times; called just before a fault. */
    public void clear() {
        acknowledgements.clear();
    }

    /**
     * An interval without acknowledgements.
     *
     * @param afterMs its start, relative to the time passed to {@link Acknowledgements#longestGap}.
     * @param ms its duration.
     */
    public record Gap(long afterMs, long ms) {}

    /**
     * Returns the longest gap between acknowledgements of orders sent since a given time, including the wait for the
     * first one.
     *
     * @param sinceNs a {@link System#nanoTime()} value.
     */
    public Gap longestGap(final long sinceNs) {
        final long[] times = LongStream.concat(
                        LongStream.of(sinceNs),
                        acknowledgements.stream()
                                .filter(acknowledgement -> acknowledgement.invokedNs() >= sinceNs)
                                .mapToLong(Acknowledgement::completedNs))
                .sorted()
                .toArray();
        int longest = 0;
        for (int i = 1; i < times.length - 1; i++) {
            if (times[i + 1] - times[i] > times[longest + 1] - times[longest]) {
                longest = i;
            }
        }
        return times.length < 2
                ? new Gap(0, 0)
                : new Gap(
                        TimeUnit.NANOSECONDS.toMillis(times[longest] - sinceNs),
                        TimeUnit.NANOSECONDS.toMillis(times[longest + 1] - times[longest]));
    }
}
