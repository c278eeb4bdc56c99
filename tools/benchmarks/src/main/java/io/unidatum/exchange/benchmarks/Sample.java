package io.unidatum.exchange.benchmarks;

import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** The counts and the latency histogram of a series of requests. Not thread safe. */
public final class Sample {
    private static final long MAX_LATENCY_NS = TimeUnit.MINUTES.toNanos(1);

    private final Histogram latency = new Histogram(MAX_LATENCY_NS, 3);
    private final Histogram refusalLatency = new Histogram(MAX_LATENCY_NS, 3);
    private final Histogram latencyFromSending = new Histogram(MAX_LATENCY_NS, 3);
    private final Histogram refusalLatencyFromSending = new Histogram(MAX_LATENCY_NS, 3);
    private long answered;
    private long rejected;
    private long refused;
    private long failed;
    private long unsent;
    private long durationNs;

    /** Counts a response. */
    public void answered(final boolean isAccepted) {
        answered++;
        rejected += isAccepted ? 0 : 1;
    }

    /** Counts a response that rejects a request because of overload. */
    public void refused() {
        answered(false);
        refused++;
    }

    /** Counts a request that got no response, and records the maximum latency for it. */
    public void failed() {
        failed++;
        latency.recordValue(MAX_LATENCY_NS);
    }

    /** Counts a request that the load generator gave up, because it had fallen too far behind its schedule. */
    public void gaveUp() {
        unsent++;
    }

    /** Records the part of a latency, in ns, that followed the request's wait in the load generator. */
    public void latencyFromSending(final long ns, final boolean isRefused) {
        (isRefused ? refusalLatencyFromSending : latencyFromSending).recordValue(Math.min(ns, MAX_LATENCY_NS));
    }

    /** Records a latency in ns. */
    public void latency(final long ns) {
        latency.recordValue(Math.max(0, Math.min(ns, MAX_LATENCY_NS)));
    }

    /** Records the latency of a refusal in ns. Quick refusals must not flatter the latency of executed requests. */
    public void refusalLatency(final long ns) {
        refusalLatency.recordValue(Math.max(0, Math.min(ns, MAX_LATENCY_NS)));
    }

    /** Sets the total duration in ns; 0 if the sample does not measure throughput. */
    public void duration(final long ns) {
        durationNs = ns;
    }

    /** Merges a later sample into this one; the durations are added. */
    public void add(final Sample next) {
        latency.add(next.latency);
        refusalLatency.add(next.refusalLatency);
        latencyFromSending.add(next.latencyFromSending);
        refusalLatencyFromSending.add(next.refusalLatencyFromSending);
        answered += next.answered;
        rejected += next.rejected;
        refused += next.refused;
        failed += next.failed;
        unsent += next.unsent;
        durationNs += next.durationNs;
    }

    /** A percentile of the latencies, in microseconds. */
    public double micros(final double percentile) {
        return latency.getValueAtPercentile(percentile) / 1e3;
    }

    /** A percentile of the refusals' latencies, in microseconds. */
    public double refusalMicros(final double percentile) {
        return refusalLatency.getValueAtPercentile(percentile) / 1e3;
    }

    /** A percentile of the latencies from sending, in microseconds. */
    public double microsFromSending(final double percentile) {
        return latencyFromSending.getValueAtPercentile(percentile) / 1e3;
    }

    /** A percentile of the refusals' latencies from sending, in microseconds. */
    public double refusalMicrosFromSending(final double percentile) {
        return refusalLatencyFromSending.getValueAtPercentile(percentile) / 1e3;
    }

    public long durationNs() {
        return durationNs;
    }

    /** Returns responses per second, or 0 if the sample does not measure throughput. */
    public double perSecond() {
        return durationNs == 0 ? 0 : answered * 1e9 / durationNs;
    }

    /** Returns accepted commands per second, or 0 if the sample does not measure throughput. */
    public double acceptedPerSecond() {
        return durationNs == 0 ? 0 : accepted() * 1e9 / durationNs;
    }

    /** Returns the number of responses, including rejections. */
    public long responses() {
        return answered;
    }

    public long requests() {
        return answered + failed + unsent;
    }

    public long accepted() {
        return answered - rejected;
    }

    /** Returns the number of rejects that were due to overload. */
    public long refusals() {
        return refused;
    }

    public long rejects() {
        return rejected;
    }

    /** Returns the number of requests that the load generator gave up. */
    public long unsent() {
        return unsent;
    }

    /** Returns the number of requests that got no response. */
    public long failures() {
        return failed;
    }
}
