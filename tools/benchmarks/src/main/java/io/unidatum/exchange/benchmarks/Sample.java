package io.unidatum.exchange.benchmarks;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** The counts and the latency histogram of a series of requests. Not thread safe. */
public final class Sample {
    private static final long MAX_LATENCY_NS = TimeUnit.MINUTES.toNanos(1);

    private final Histogram latency = new Histogram(MAX_LATENCY_NS, 3);
    private long answered;
    private long rejected;
    private long failed;
    private long durationNs;

    /** Counts a response. */
    public void answered(final boolean isAccepted) {
        answered++;
        rejected += isAccepted ? 0 : 1;
    }

    /** Counts a request that got no response, and records the maximum latency for it. */
    public void failed() {
        failed++;
        latency.recordValue(MAX_LATENCY_NS);
    }

    /** Records a latency in ns. */
    public void latency(final long ns) {
        latency.recordValue(Math.max(0, Math.min(ns, MAX_LATENCY_NS)));
    }

    /** Sets the total duration in ns; 0 if the sample does not measure throughput. */
    public void duration(final long ns) {
        durationNs = ns;
    }

    /** Merges a later sample into this one; the durations are added. */
    public void add(final Sample next) {
        latency.add(next.latency);
        answered += next.answered;
        rejected += next.rejected;
        failed += next.failed;
        durationNs += next.durationNs;
    }

    /** A percentile of the latencies, in microseconds. */
    public double micros(final double percentile) {
        return latency.getValueAtPercentile(percentile) / 1e3;
    }

    /** Returns responses per second, or 0 if the sample does not measure throughput. */
    public double perSecond() {
        return durationNs == 0 ? 0 : answered * 1e9 / durationNs;
    }

    /** Returns the number of responses, including rejections. */
    public long responses() {
        return answered;
    }

    public long rejects() {
        return rejected;
    }

    /** Returns the number of requests that got no response. */
    public long failures() {
        return failed;
    }
}
