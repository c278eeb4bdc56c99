package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.connection.ConnectionHandle;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import io.unidatum.exchange.protocol.ProtocolLimits;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Implements cancel on disconnect for sessions that request it at logon. The session's orders belong to a logical
 * connection whose id is the same on every gateway. They are cancelled when the grace period passes without a
 * reconnect, or immediately on logout.
 */
final class FixConnectionWatch {
    private final FixClient client;
    private final ConnectionHandle hold;
    private final long connectionId;

    FixConnectionWatch(final FixClient client, final OrderParts parts) {
        this.client = client;
        this.hold = new ConnectionHandle(
                parts.connections(), parts.connectionsLoop(), error -> client.logout(error.message()));
        this.connectionId = FixValues.isYes(client.logon(), Tags.CANCEL_ON_DISCONNECT) ? idOf(client) : 0;
    }

    /** The id of the logical connection that the session's orders belong to; 0 for none. */
    long connectionId() {
        return connectionId;
    }

    /** Opens the logical connection if one was requested. Logs the client out on failure. */
    void open(final Runnable opened) {
        if (connectionId == 0) {
            opened.run();
            return;
        }
        final String grace = client.logon().getOptionalString(Tags.GRACE_PERIOD).orElse("0");
        if (!grace.matches("[0-9]{1,6}") || Integer.parseInt(grace) > ProtocolLimits.MAX_GRACE_PERIOD_MS) {
            client.logout("GracePeriod (" + Tags.GRACE_PERIOD + ") must be 0 to " + ProtocolLimits.MAX_GRACE_PERIOD_MS
                    + " ms");
            return;
        }
        final long graceNs = TimeUnit.MILLISECONDS.toNanos(Integer.parseInt(grace));
        hold.open(client.caller(), connectionId, graceNs, 0, (error, resumed) -> {
            if (error == null) {
                client.executeAlways(opened);
            } else {
                client.logout("cancel on disconnect is not possible now: " + error.message());
            }
        });
    }

    void close() {
        if (client.hasLeft()) {
            hold.logOut(error -> {});
        } else {
            hold.lose();
        }
    }

    private static long idOf(final FixClient client) {
        final String name = "fix " + client.id().getTargetCompID();
        final long hash =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.US_ASCII)).getMostSignificantBits();
        return 1 + Long.remainderUnsigned(hash, ProtocolLimits.MAX_CONNECTION_ID);
    }
}
