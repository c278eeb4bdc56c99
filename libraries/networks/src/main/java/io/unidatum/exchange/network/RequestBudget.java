package io.unidatum.exchange.network;

import java.net.URI;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the rate of calls to a node to the configured number per second, and suspends them while backing off from the
 * node's own rate limit. Each call in a batch is counted separately, as RPC providers do. Thread safe.
 */
final class RequestBudget {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long MAX_RETRY_AFTER_S = 600;

    /** Budgets are shared by URL across the process, because a provider applies one limit to all calls to a URL. */
    private static final Map<URI, RequestBudget> BY_NODE = new ConcurrentHashMap<>();

    private final LongSupplier clockNs;

    /**
     * A ring buffer with one slot for each call allowed per second. Each slot holds the time at which it may be used
     * again. The array is empty if there is no limit.
     */
    private long[] freeAtNs = new long[0];

    private int nextSlot;
    private long pausedUntilNs;
    private long nextPauseNs = FIRST_PAUSE_NS;

    RequestBudget(final LongSupplier clockNs) {
        this.clockNs = clockNs;
        pausedUntilNs = clockNs.getAsLong();
    }

    static RequestBudget of(final URI node) {
        return BY_NODE.computeIfAbsent(node, key -> new RequestBudget(System::nanoTime));
    }

    /** Sets the maximum number of calls in a second; 0 for no limit. */
    synchronized void limit(final int callsPerSecond) {
        if (callsPerSecond != freeAtNs.length) {
            freeAtNs = new long[callsPerSecond];
            Arrays.fill(freeAtNs, clockNs.getAsLong());
            nextSlot = 0;
        }
    }

    /** The largest number of calls that can be reserved at once. */
    synchronized int burst() {
        return freeAtNs.length == 0 ? Integer.MAX_VALUE : freeAtNs.length;
    }

    /** Reserves calls, and returns how many ns the caller must wait before it sends them. */
    synchronized long reserve(final int calls) {
        final long nowNs = clockNs.getAsLong();
        if (freeAtNs.length == 0) {
            return remainingPauseNs();
        }
        final long waitNs = Math.max(remainingPauseNs(), freeAtNs[(nextSlot + calls - 1) % freeAtNs.length] - nowNs);
        for (int i = 0; i < calls; i++) {
            freeAtNs[nextSlot] = nowNs + waitNs + SECOND_NS;
            nextSlot = (nextSlot + 1) % freeAtNs.length;
        }
        return waitNs;
    }

    synchronized long remainingPauseNs() {
        return Math.max(0, pausedUntilNs - clockNs.getAsLong());
    }

    /** Pauses for twice as long as last time, or for as long as the node demands if that is longer. */
    synchronized void onRateLimited(final long retryAfterS) {
        final long demandedNs = TimeUnit.SECONDS.toNanos(Math.min(retryAfterS, MAX_RETRY_AFTER_S));
        pausedUntilNs = clockNs.getAsLong() + Math.max(remainingPauseNs(), Math.max(demandedNs, nextPauseNs));
        nextPauseNs = Math.min(2 * nextPauseNs, MAX_PAUSE_NS);
    }

    /**
     * Halves the back-off after a successful call. It is not reset, because a node may serve cheap calls while it still
     * limits expensive ones.
     */
    synchronized void onServed() {
        nextPauseNs = Math.max(nextPauseNs / 2, FIRST_PAUSE_NS);
    }
}
