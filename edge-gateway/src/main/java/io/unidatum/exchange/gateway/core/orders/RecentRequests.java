package io.unidatum.exchange.gateway.core.orders;

import org.agrona.concurrent.NanoClock;

/**
 * Remembers the requests that this gateway has admitted within the retry window, so that the rate limit does not hide
 * the outcome of a request from its retry.
 *
 * <p>It is a set-associative cache of fixed size. Under heavy load it forgets the oldest requests early, and their
 * retries then count like new requests. Thread safe.
 */
final class RecentRequests {
    /**
     * The number of retries per request that are exempt from the rate limit. It is bounded because each retry adds an
     * entry to the Raft log.
     */
    static final int MAX_FREE_RETRIES = 3;

    private static final int WAYS = 8;
    private static final int SETS = 1 << 15;
    private static final int ABSENT = -1;

    private final long[] fingerprints = new long[SETS * WAYS];
    private final long[] expiriesNs = new long[SETS * WAYS];
    private final byte[] freeRetries = new byte[SETS * WAYS];
    private final NanoClock clock;
    private final long startNs;

    RecentRequests(final NanoClock clock) {
        this.clock = clock;
        this.startNs = clock.nanoTime();
    }

    /** Records a request that has been counted against the rate limit. */
    synchronized void add(final long fingerprint) {
        final int known = find(fingerprint);
        final int slot = known == ABSENT ? oldestInSet(fingerprint) : known;
        fingerprints[slot] = fingerprint;
        expiriesNs[slot] = elapsedNs() + OrderEntry.DEDUPLICATION_WINDOW.toNanos();
        freeRetries[slot] = MAX_FREE_RETRIES;
    }

    synchronized boolean contains(final long fingerprint) {
        return find(fingerprint) != ABSENT;
    }

    /** Uses up one of a request's free retries; false if it is unknown or has none left. */
    synchronized boolean tryRetry(final long fingerprint) {
        final int slot = find(fingerprint);
        if (slot == ABSENT || freeRetries[slot] == 0) {
            return false;
        }
        freeRetries[slot]--;
        return true;
    }

    private int find(final long fingerprint) {
        final int first = firstSlot(fingerprint);
        for (int slot = first; slot < first + WAYS; slot++) {
            if (fingerprints[slot] == fingerprint && expiriesNs[slot] > elapsedNs()) {
                return slot;
            }
        }
        return ABSENT;
    }

    private int oldestInSet(final long fingerprint) {
        final int first = firstSlot(fingerprint);
        int oldest = first;
        for (int slot = first + 1; slot < first + WAYS; slot++) {
            if (expiriesNs[slot] < expiriesNs[oldest]) {
                oldest = slot;
            }
        }
        return oldest;
    }

    private static int firstSlot(final long fingerprint) {
        return (int) (fingerprint & (SETS - 1)) * WAYS;
    }

    private long elapsedNs() {
        return clock.nanoTime() - startNs;
    }
}
