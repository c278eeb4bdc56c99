package io.unidatum.exchange.devnet;

import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Simulates the node's transfer rate limit and response latency. Confined to the node's thread. */
final class NodePace {
    private static final long SEED = 11_080;
    private static final double SPREAD = 0.6;

    private final DevnetFaults faults;
    private final int minMs;
    private final int typicalMs;
    private final int maxMs;
    private final Random random = new Random(SEED);
    private long freeAtNs = System.nanoTime();

    NodePace(final DecoinDevnetContext context, final DevnetFaults faults) {
        this.faults = faults;
        minMs = context.medianResponseMs / 2;
        typicalMs = context.medianResponseMs;
        maxMs = context.medianResponseMs * 8 / 3;
    }

    /** Returns the delay to apply before a request is served. */
    long delayMs(final boolean transfer) {
        final int rate = faults.transfersPerSecond();
        double waitMs = latencyMs();
        if (transfer && rate > 0) {
            final long nowNs = System.nanoTime();
            freeAtNs = Math.max(freeAtNs, nowNs) + TimeUnit.SECONDS.toNanos(1) / rate;
            waitMs += (freeAtNs - nowNs) / (double) TimeUnit.MILLISECONDS.toNanos(1);
        }
        return Math.round(waitMs);
    }

    /** Samples a capped log-normal latency whose median is the configured typical response time. */
    private double latencyMs() {
        final double excessMs = (typicalMs - minMs) * Math.exp(SPREAD * random.nextGaussian());
        return Math.min(maxMs, minMs + excessMs);
    }
}
