package io.unidatum.exchange.client;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Estimates the cluster's time from the timestamps in responses. One thread writes, any thread reads.
 *
 * <p>A response that has waited, as during a pause of this process, would set the estimate back by its age. A late
 * cancel would then spare orders that are older than it. So the estimate rises at once, but falls only to the best
 * response of a whole period.
 */
final class ClusterClock {
    static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final long MILLI_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_READING_NS = MILLI_NS / 10;
    private static final int MAX_READINGS = 4;

    private volatile long offsetNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime();
    private boolean hasResponse;
    private long periodStartNs;
    private long bestOfPeriodNs;

    void onClusterTime(final long clusterTimeNs, final long nowNs) {
        final long sampleNs = clusterTimeNs - nowNs;
        if (!hasResponse || nowNs - periodStartNs >= PERIOD_NS) {
            offsetNs = hasResponse ? Math.max(bestOfPeriodNs, sampleNs) : sampleNs;
            hasResponse = true;
            periodStartNs = nowNs;
            bestOfPeriodNs = sampleNs;
        } else if (sampleNs > bestOfPeriodNs) {
            bestOfPeriodNs = sampleNs;
            offsetNs = Math.max(offsetNs, sampleNs);
        }
    }

    /** Forgets the responses so far, because the cluster may have been restored to an earlier time. */
    void onNewSession() {
        hasResponse = false;
    }

    long timeNs() {
        return timeNs(System.nanoTime());
    }

    long timeNs(final long nowNs) {
        return nowNs + offsetNs;
    }

    /** Returns how far cluster time is ahead of this machine's wall clock, rounded up to whole ms. */
    long aheadMs() {
        for (int readings = 1; ; readings++) {
            final long beforeNs = System.nanoTime();
            final Instant wall = Instant.now();
            final long afterNs = System.nanoTime();
            // A stall between the two clocks would count as a difference between them.
            if (afterNs - beforeNs <= MAX_READING_NS || readings == MAX_READINGS) {
                final long wallNs = TimeUnit.SECONDS.toNanos(wall.getEpochSecond()) + wall.getNano();
                return -Math.floorDiv(wallNs - timeNs(afterNs), MILLI_NS);
            }
        }
    }
}
