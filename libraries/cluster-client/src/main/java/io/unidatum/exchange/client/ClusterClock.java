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

    /** Slewing and the delay of responses raise the estimate by far less than this. */
    private static final long JUMP_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long MILLI_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MAX_READING_NS = MILLI_NS / 10;
    private static final int MAX_READINGS = 4;

    private volatile long offsetNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime();
    private volatile long lastJumpNs;
    private boolean hasResponse;
    private long periodStartNs;
    private long bestOfPeriodNs;

    void onClusterTime(final long clusterTimeNs, final long nowNs) {
        final long sampleNs = clusterTimeNs - nowNs;
        // This comes first, so that a thread that reads the new offset also sees the jump.
        if (sampleNs - offsetNs > JUMP_NS || !hasResponse && lastJumpNs > clusterTimeNs) {
            lastJumpNs = clusterTimeNs;
        }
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

    /** Returns the first cluster time that was seen after its latest jump forward, or 0 if there has been none. */
    long lastJumpNs() {
        return lastJumpNs;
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
