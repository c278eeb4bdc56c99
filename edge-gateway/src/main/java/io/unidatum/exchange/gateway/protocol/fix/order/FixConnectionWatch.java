package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.connection.ConnectionHandle;
import io.unidatum.exchange.gateway.protocol.fix.message.FixValues;
import io.unidatum.exchange.gateway.protocol.fix.message.Tags;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import io.unidatum.exchange.protocol.ProtocolLimits;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import quickfix.Message;

/**
 * Implements cancel on disconnect for sessions that request it at logon. The session's orders belong to a logical
 * connection whose id is the same on every gateway. They are cancelled when the grace period passes without a
 * reconnect, or immediately on logout.
 */
final class FixConnectionWatch {
    private final FixClient client;
    private final ConnectionHandle hold;
    private final long connectionId;
    private final CompletableFuture<Boolean> isOpened = new CompletableFuture<>();

    FixConnectionWatch(final FixClient client, final OrderParts parts) {
        this.client = client;
        this.hold = new ConnectionHandle(parts.connections(), parts.connectionsLoop(), error -> fail(error.message()));
        this.connectionId = FixValues.isYes(client.logon(), Tags.CANCEL_ON_DISCONNECT) ? idOf(client) : 0;
    }

    /** The id of the logical connection that the session's orders belong to; 0 for none. */
    long connectionId() {
        return connectionId;
    }

    /** Refuses a Logon whose grace period is not valid. */
    static void check(final Message logon) {
        final String grace = graceMs(logon);
        if (FixValues.isYes(logon, Tags.CANCEL_ON_DISCONNECT)
                && (!grace.matches("[0-9]{1,6}") || Integer.parseInt(grace) > ProtocolLimits.MAX_GRACE_PERIOD_MS)) {
            throw ApiError.badRequest(
                    "INVALID_DURATION",
                    "GracePeriod (" + Tags.GRACE_PERIOD + ") must be 0 to " + ProtocolLimits.MAX_GRACE_PERIOD_MS
                            + " ms");
        }
    }

    /**
     * Opens the logical connection if one was requested. Logs the client out on failure.
     *
     * @param done told once, on the connection's event loop, whether orders may be placed.
     */
    void open(final Consumer<Boolean> done) {
        if (connectionId == 0) {
            done.accept(true);
            return;
        }
        isOpened.thenAccept(result -> client.executeAlways(() -> done.accept(result)));
        final long graceNs = TimeUnit.MILLISECONDS.toNanos(Integer.parseInt(graceMs(client.logon())));
        // With its session's token, a gateway that was paused since the takeover cannot displace a later logon.
        hold.open(client.caller(), connectionId, graceNs, client.fencingToken(), (error, resumed) -> {
            if (error == null) {
                isOpened.complete(true);
            } else {
                fail("cancel on disconnect is not possible now: " + error.message());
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

    private void fail(final String reason) {
        client.logout(reason);
        isOpened.complete(false);
    }

    private static String graceMs(final Message logon) {
        return logon.getOptionalString(Tags.GRACE_PERIOD).orElse("0");
    }

    private static long idOf(final FixClient client) {
        final String name = "fix " + client.id().getTargetCompID();
        final long hash =
                UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.US_ASCII)).getMostSignificantBits();
        return 1 + Long.remainderUnsigned(hash, ProtocolLimits.MAX_CONNECTION_ID);
    }
}
