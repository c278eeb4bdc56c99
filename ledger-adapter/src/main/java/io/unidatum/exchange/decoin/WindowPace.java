package io.unidatum.exchange.decoin;

import java.util.Arrays;

/**
 * Lengthens the windows while storing them is slow. With pooled wallets, a window costs the same signatures, posts and
 * commits however many trades it covers, so longer windows leave a scarce CPU or disk to trading. Confined to the
 * settlement thread.
 */
final class WindowPace {
    /**
     * The second slowest of this many windows counts. A single slow commit says nothing about the load, and neither
     * does a fast one, because even a saturated machine stores some windows without a wait for the CPU.
     */
    private static final int RECENT_WINDOWS = 6;

    /**
     * A window lasts the square of its storing time, divided by this. A fixed factor would let settlement keep its
     * share of a saturated machine, where everything takes longer.
     */
    private static final long STEP_MS = 3;

    private final long[] storingMs = new long[RECENT_WINDOWS];
    private final long maxWindowMs;
    private int next;

    WindowPace(final long maxWindowMs) {
        this.maxWindowMs = maxWindowMs;
    }

    /** Records the time from opening a window until its batch was committed. */
    void onStored(final long durationMs) {
        storingMs[next] = Math.max(0, durationMs);
        next = (next + 1) % RECENT_WINDOWS;
    }

    /** Records that there was nothing to settle. The load has ended, so the next trade must not wait. */
    void onEmpty() {
        Arrays.fill(storingMs, 0);
    }

    /** Returns the minimum length of the next window, in ms. */
    long minWindowMs() {
        final long usualMs = Arrays.stream(storingMs).sorted().toArray()[RECENT_WINDOWS - 2];
        return Math.min(maxWindowMs, usualMs * usualMs / STEP_MS);
    }
}
