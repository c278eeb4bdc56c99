package io.unidatum.exchange.gateway.core.orders;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Remembers the requests that this gateway has admitted within the retry window, so that the rate limit does not hide
 * the outcome of a request from its retry.
 *
 * <p>It is a set-associative cache of a million entries. Under heavy load it forgets the oldest requests early, and
 * their retries then count like new requests. Thread safe.
 */
final class RecentRequests {
    /**
     * The number of retries per request that are exempt from the rate limit. It is bounded because each retry adds an
     * entry to the Raft log.
     */
    static final int MAX_FREE_RETRIES = 3;

    private static final int WAYS = 8;
    private static final int SETS = 1 << 17;
    private static final int ABSENT = -1;

    /** An entry has the upper half of the fingerprint, then the tick of its expiry, and then its free retries. */
    private static final long FINGERPRINT_MASK = -1L << Integer.SIZE;

    private static final int RETRY_BITS = 2;
    private static final long RETRY_MASK = (1 << RETRY_BITS) - 1;

    /** The 30 bits of an expiry last for eight years. */
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long WINDOW_TICKS = OrderEntry.DEDUPLICATION_WINDOW.toNanos() / TICK_NS;

    /** The entries of a set are in order, the newest first. */
    private final SparseWords entries = new SparseWords(SETS * WAYS);

    private final NanoClock clock;
    private final long startNs;

    RecentRequests(final NanoClock clock) {
        this.clock = clock;
        this.startNs = clock.nanoTime();
    }

    /** Records a request that has been counted against the rate limit. */
    synchronized void add(final long fingerprint) {
        final int first = firstSlot(fingerprint);
        final int known = find(fingerprint);
        for (int slot = known == ABSENT ? first + WAYS - 1 : known; slot > first; slot--) {
            entries.set(slot, entries.get(slot - 1));
        }
        entries.set(first, fingerprint & FINGERPRINT_MASK | (tick() + WINDOW_TICKS) << RETRY_BITS | MAX_FREE_RETRIES);
    }

    synchronized boolean contains(final long fingerprint) {
        return find(fingerprint) != ABSENT;
    }

    /** Uses up one of a request's free retries; false if it is unknown or has none left. */
    synchronized boolean tryRetry(final long fingerprint) {
        final int slot = find(fingerprint);
        if (slot == ABSENT || (entries.get(slot) & RETRY_MASK) == 0) {
            return false;
        }
        entries.set(slot, entries.get(slot) - 1);
        return true;
    }

    private int find(final long fingerprint) {
        final int first = firstSlot(fingerprint);
        for (int slot = first; slot < first + WAYS; slot++) {
            final long entry = entries.get(slot);
            if (((entry ^ fingerprint) & FINGERPRINT_MASK) == 0
                    && (entry & ~FINGERPRINT_MASK) >>> RETRY_BITS > tick()) {
                return slot;
            }
        }
        return ABSENT;
    }

    private static int firstSlot(final long fingerprint) {
        return (int) (fingerprint & (SETS - 1)) * WAYS;
    }

    private long tick() {
        return (clock.nanoTime() - startNs) / TICK_NS;
    }
}
