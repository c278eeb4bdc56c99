package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Sample;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Collects the figures of one part of the feed benchmark, and prints each latency as it is added. */
final class FeedFigures {
    static final Figure SUSTAINABLE = new Figure("sustainable_per_second", "orders/s");

    private final Map<Figure, Double> figures;
    private final String label;

    /** The label precedes each printed line. */
    FeedFigures(final String label) {
        this(label, new LinkedHashMap<>());
    }

    FeedFigures(final String label, final Map<Figure, Double> figures) {
        this.label = label;
        this.figures = figures;
    }

    void put(final String name, final String unit, final double value) {
        figures.put(new Figure(name, unit), value);
    }

    /** Adds the median, the p99 and the number of samples. */
    void putLatency(final String name, final Sample sample) {
        if (sample.accepted() == 0) {
            throw new IllegalStateException(name + " has no samples");
        }
        System.out.printf(
                Locale.ROOT,
                "  %-8s %-28s p50 %,7.0f us, p99 %,7.0f us, %,d samples%n",
                label,
                name,
                sample.micros(50),
                sample.micros(99),
                sample.accepted());
        figures.put(medianOf(name), sample.micros(50));
        put(name + "_p99_us", "us", sample.micros(99));
        put(name + "_samples", "samples", sample.accepted());
    }

    /** Adds the binary port's throughput, without and with the time that the readers need to catch up. */
    void putThroughput(final Throughput result) {
        System.out.printf(
                Locale.ROOT,
                "  %-8s %-28s %,.0f orders a second; %,.0f with catching up; %,d of %,d accepted%n",
                label,
                "binary",
                result.acknowledgedPerSecond(),
                result.perSecond(),
                result.sample().accepted(),
                result.sample().requests());
        put("binary_acknowledged_per_second", "orders/s", result.acknowledgedPerSecond());
        figures.put(SUSTAINABLE, result.perSecond());
    }

    /** Returns the median of a latency that has been added, in µs. */
    double median(final String name) {
        return figures.get(medianOf(name));
    }

    Map<Figure, Double> asMap() {
        return figures;
    }

    private static Figure medianOf(final String name) {
        return new Figure(name + "_p50_us", "us");
    }
}
