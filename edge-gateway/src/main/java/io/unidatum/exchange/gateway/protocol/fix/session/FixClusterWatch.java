package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.protocol.fix.message.Notices;
import java.util.concurrent.TimeUnit;
import quickfix.Message;

/**
 * Tells a session that its gateway has lost the cluster, which its heartbeats would hide. It does not log the client
 * out: an election looks the same, and must not trigger cancel on disconnect. Confined to the connection's event loop.
 */
final class FixClusterWatch {
    private static final long MAX_SILENCE_NS = TimeUnit.SECONDS.toNanos(5);

    private final ClusterContact contact;
    private final long limitNs;
    private long currentNs;
    private boolean isLost;

    FixClusterWatch(final ClusterContact contact, final int heartbeatS, final long nowNs) {
        this.contact = contact;
        this.currentNs = nowNs;
        // The loss is noticed up to one tick late, and must be told within two heartbeats.
        this.limitNs = Math.min(
                MAX_SILENCE_NS,
                TimeUnit.SECONDS.toNanos(2L * heartbeatS) - TimeUnit.MILLISECONDS.toNanos(FixVerticle.TICK_MS));
    }

    /** Returns the notice of a change since the last call, or null. */
    Message poll(final long nowNs) {
        if (!contact.isBehind().getAsBoolean()) {
            currentNs = nowNs;
        }
        final boolean wasLost = isLost;
        isLost = contact.silenceNs().getAsLong() > limitNs || nowNs - currentNs > MAX_SILENCE_NS;
        if (isLost == wasLost) {
            return null;
        }
        return isLost ? Notices.clusterLost() : Notices.clusterBack();
    }
}
