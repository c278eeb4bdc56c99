package io.unidatum.exchange.gateway.core.orders;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Tells whether this gateway may have sent a request id recently, in constant memory. It never misses an id, but takes
 * one for another that shares its slot. Thread safe.
 */
final class RecentRequestIds {
    private static final int SLOTS = 1 << 17;

    /** For each slot, the second since {@link #startNs} until which it counts as used. */
    private final AtomicIntegerArray usedUntil = new AtomicIntegerArray(SLOTS);

    private final long startNs = System.nanoTime();
    private final int windowSeconds;

    RecentRequestIds(final int windowSeconds) {
        this.windowSeconds = windowSeconds;
    }

    /** Records a use of an id, which is a hash or random, and returns whether it may have had one in the window. */
    boolean use(final GatewayRequestId id) {
        final int now = (int) TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
        return usedUntil.getAndSet((int) id.low() & SLOTS - 1, now + windowSeconds + 1) > now;
    }
}
