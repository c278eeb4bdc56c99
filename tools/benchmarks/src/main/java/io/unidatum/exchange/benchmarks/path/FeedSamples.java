package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Sample;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

/** The times of a series of orders and of their updates' arrival at the last subscriber. Not thread safe. */
final class FeedSamples {
    /** Stands for a commit time that is not known. */
    static final long UNKNOWN = -1;

    private final List<Update> updates = new ArrayList<>();

    /** The first three times are in ns since 1970. */
    private record Update(long sentNs, long timestampNs, long arrivalNs, long responseNs) {}

    void add(final Instant sent, final Instant timestamp, final Instant arrival, final long responseNs) {
        updates.add(new Update(epochNs(sent), epochNs(timestamp), epochNs(arrival), responseNs));
    }

    int count() {
        return updates.size();
    }

    /** Returns the latencies from the orders' cluster timestamps. */
    Sample fromTimestamp() {
        return sample(updates.stream()
                .mapToLong(update -> update.arrivalNs - update.timestampNs)
                .toArray());
    }

    /** Returns the latencies from the moments at which the trader sent the orders. */
    Sample fromSending() {
        return sample(updates.stream()
                .mapToLong(update -> update.arrivalNs - update.sentNs)
                .toArray());
    }

    /**
     * Returns the latencies from the orders' commits, as far as those are known.
     *
     * @param commitTimes maps an order's timestamp to the time of its commit, or to {@link #UNKNOWN}.
     */
    Sample fromCommit(final LongUnaryOperator commitTimes) {
        return sample(updates.stream()
                .filter(update -> commitTimes.applyAsLong(update.timestampNs) != UNKNOWN)
                .mapToLong(update -> update.arrivalNs - commitTimes.applyAsLong(update.timestampNs))
                .toArray());
    }

    /** Returns the latencies of the trader's responses. */
    Sample responses() {
        return sample(updates.stream().mapToLong(Update::responseNs).toArray());
    }

    private static Sample sample(final long[] latenciesNs) {
        final Sample sample = new Sample();
        for (final long latencyNs : latenciesNs) {
            sample.answered(true);
            sample.latency(latencyNs);
        }
        return sample;
    }

    private static long epochNs(final Instant time) {
        return Instant.EPOCH.until(time, ChronoUnit.NANOS);
    }
}
