package io.unidatum.exchange.gateway.protocol.binary;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Decides whether heartbeats are flagged as stale. The cluster client notices a silent cluster after two seconds, which
 * is too late for sessions with shorter heartbeat intervals, so the cluster is probed for them. Confined to the binary
 * port's event loop. Times come from {@link System#nanoTime()}.
 */
final class BinaryClusterWatch {
    /** How often the cluster client probes an idle cluster by itself. */
    private static final long CLIENT_PROBE_NS = TimeUnit.SECONDS.toNanos(1);

    private final BooleanSupplier isConnected;
    private final LongSupplier silenceNs;
    private final BooleanSupplier isViewCurrent;
    private final Runnable probe;
    private boolean isDisconnected;
    private boolean isViewLate;
    private boolean isProbing;
    private long probedNs;

    /** {@code probe} sends the cluster a request without waiting for its response. */
    BinaryClusterWatch(
            final BooleanSupplier isConnected,
            final LongSupplier silenceNs,
            final BooleanSupplier isViewCurrent,
            final Runnable probe) {
        this.isConnected = isConnected;
        this.silenceNs = silenceNs;
        this.isViewCurrent = isViewCurrent;
        this.probe = probe;
    }

    /** Updates the state. The interval is the shortest of all sessions, or {@link Long#MAX_VALUE} if there is none. */
    void poll(final long nowNs, final long shortestIntervalNs) {
        final long silentNs = silenceNs.getAsLong();
        isDisconnected = !isConnected.getAsBoolean();
        isViewLate = !isViewCurrent.getAsBoolean();
        if (isProbing && silentNs <= nowNs - probedNs) {
            isProbing = false;
        }
        if (!isProbing && shortestIntervalNs < CLIENT_PROBE_NS && silentNs >= shortestIntervalNs / 2) {
            isProbing = true;
            probedNs = nowNs;
            probe.run();
        }
    }

    /** Whether, at the last poll, the gateway had no cluster or events are needed and were late. */
    boolean isLost(final boolean needsEvents) {
        return isDisconnected || needsEvents && isViewLate;
    }

    /** Whether a session with this heartbeat interval must not rely on the gateway. */
    boolean isStale(final long nowNs, final long intervalNs, final boolean needsEvents) {
        return isLost(needsEvents) || isProbing && nowNs - probedNs >= intervalNs;
    }
}
