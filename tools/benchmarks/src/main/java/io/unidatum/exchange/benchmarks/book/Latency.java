package io.unidatum.exchange.benchmarks.book;

import org.HdrHistogram.Histogram;

/**
 * Measures the wall-clock latency of each message. This is a separate pass, because reading the clock would distort the
 * CPU time measurement.
 */
final class Latency {
    private static final long HIGHEST_NS = 10_000_000_000L;

    private Latency() {}

    /** Returns a histogram of per-message latency in ns. */
    static Histogram of(final BookEngine engine, final BookFlow flow) {
        final Histogram histogram = new Histogram(HIGHEST_NS, 3);
        final Reports reports = new Reports();
        engine.run(flow, 0, flow.fill(), reports);
        for (int i = flow.fill(); i < flow.messages(); i++) {
            final long before = System.nanoTime();
            engine.run(flow, i, i + 1, reports);
            histogram.recordValue(Math.min(System.nanoTime() - before, HIGHEST_NS));
        }
        return histogram;
    }
}
