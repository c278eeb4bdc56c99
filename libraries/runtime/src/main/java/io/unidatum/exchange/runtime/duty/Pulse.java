package io.unidatum.exchange.runtime.duty;

import java.util.concurrent.TimeUnit;

/**
 * The instants at which resting threads wake. A wake-up costs far more than a heartbeat does, so all periodic work of a
 * thread shares one. The processes of a machine read the same monotonic clock, and therefore wake together too: each
 * receives the others' heartbeats while it is awake to send its own.
 */
final class Pulse {
    /** Aeron sends a stream's heartbeat once more than 100 ms have passed. */
    static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100) + 1;

    private Pulse() {}

    /** Returns the time of the latest pulse. */
    static long lastNs(final long nowNs) {
        return nowNs - Math.floorMod(nowNs, INTERVAL_NS);
    }

    /** Returns the timeout of a wait that ends just after the next pulse. */
    static long timeoutMs(final long nowNs) {
        return TimeUnit.NANOSECONDS.toMillis(lastNs(nowNs) + INTERVAL_NS - nowNs) + 1;
    }
}
