package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.orders.PlacementRequest;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The new orders of a session whose outcome is unknown. They are stored with the session, because later cancels may
 * have succeeded, and a resend after a reconnect must not place such an order behind them. Confined to the connection's
 * event loop.
 */
final class OrdersInDoubt {
    private static final String PREFIX = "doubt ";

    /** By this time the order's command has expired, and a resend is refused as too late. */
    private static final long MAX_AGE_NS = TimeUnit.MINUTES.toNanos(1);

    private final FixClient client;

    OrdersInDoubt(final FixClient client, final long clusterTimeNs) {
        this.client = client;
        for (final String note : List.copyOf(client.notes().keySet())) {
            if (note.startsWith(PREFIX)
                    && clusterTimeNs - Long.parseLong(client.notes().get(note)) > MAX_AGE_NS) {
                client.note(note, null);
            }
        }
    }

    void add(final PlacementRequest placement, final long clusterTimeNs) {
        placement.orders().forEach(order -> client.note(PREFIX + order.clientOrderId(), Long.toString(clusterTimeNs)));
    }

    void remove(final PlacementRequest placement) {
        placement.orders().stream()
                .filter(order -> contains(order.clientOrderId()))
                .forEach(order -> client.note(PREFIX + order.clientOrderId(), null));
    }

    boolean contains(final String name) {
        return client.notes().containsKey(PREFIX + name);
    }
}
