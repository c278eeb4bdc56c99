package io.unidatum.exchange.node.service;

import java.util.concurrent.TimeUnit;

/**
 * Estimates how far a node's clock is ahead of cluster time, which is the leader's clock at the last command. Each
 * sample includes the age of that command, so the estimate is the minimum over a window. Connected gateways send a
 * command every second. Not thread safe.
 */
final class ClockSkew {
    private static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(10);

    private long smallestMs = Long.MAX_VALUE;
    private long windowEndNs;
    private boolean hasWindow;
    private long skewMs;

    /**
     * Records a sample.
     *
     * @param ownMs the node's clock, ms since 1970.
     * @param clusterMs the cluster's time, ms since 1970; 0 before the first command.
     */
    void sample(final long ownMs, final long clusterMs, final long nowNs) {
        if (clusterMs <= 0) {
            return;
        }
        if (!hasWindow) {
            hasWindow = true;
            windowEndNs = nowNs + WINDOW_NS;
        }
        smallestMs = Math.min(smallestMs, ownMs - clusterMs);
        if (nowNs - windowEndNs >= 0) {
            skewMs = smallestMs;
            smallestMs = Long.MAX_VALUE;
            windowEndNs = nowNs + WINDOW_NS;
        }
    }

    /** The skew of the last complete window; positive if the node's clock is ahead. */
    long skewMs() {
        return skewMs;
    }
}
