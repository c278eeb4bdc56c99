package io.unidatum.exchange.node.service;

import io.aeron.cluster.service.SnapshotDurationTracker;

/**
 * Measures how long snapshots pause command processing, from the start of a snapshot until both the service and the
 * consensus module have written it. Updated on the consensus module's thread; readable from any thread.
 */
public final class SnapshotPause extends SnapshotDurationTracker {
    private long startNs;
    private volatile long lastNs;
    private volatile long longestNs;
    private volatile long count;

    public SnapshotPause() {
        // Aeron's own counters are not kept.
        super(null, null, 0);
    }

    @Override
    public void onSnapshotBegin(final long timeNs) {
        startNs = System.nanoTime();
    }

    @Override
    public void onSnapshotEnd(final long timeNs) {
        final long pauseNs = System.nanoTime() - startNs;
        // In this order, no reader sees a last pause that is longer than the longest.
        longestNs = Math.max(longestNs, pauseNs);
        lastNs = pauseNs;
        count = count + 1;
    }

    /** The pause of the last snapshot since the start; 0 if there was none. */
    long lastNs() {
        return lastNs;
    }

    /** The longest pause since the start; 0 if there was none. */
    long longestNs() {
        return longestNs;
    }

    /** The number of snapshots taken since the start. */
    long count() {
        return count;
    }
}
