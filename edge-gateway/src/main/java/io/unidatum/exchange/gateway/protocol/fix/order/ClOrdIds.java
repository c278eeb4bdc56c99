package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a session knows about its own ClOrdIDs without a lookup, so that its requests stay in order and its cancels need
 * no database. The core's aliases resolve all other ids. Confined to the connection's event loop.
 */
final class ClOrdIds {
    private static final int MAX_REQUESTED = 1_000;

    /** The latest replace requests, including rejected ones: the client may not have read the reject yet. */
    private final Map<String, Target> requested = new LinkedHashMap<>();

    private final ReportedIds reported;

    ClOrdIds(final FixClient client) {
        this.reported = new ReportedIds(client, "order ");
    }

    Target named(final String name) {
        final Long id = reported.find(name);
        if (id != null) {
            return Target.of(OrderRef.of(id));
        }
        final Target target = requested.get(name);
        return target == null ? Target.of(OrderRef.of(name)) : target;
    }

    /** Returns the id of the open order that is reported under a replace's ClOrdID, or null. */
    Long reportedAs(final String name) {
        return reported.find(name);
    }

    /** Returns the ClOrdID under which an order is reported. */
    String of(final OrderRecord order) {
        final String given = reported.of(order.orderId());
        return given == null ? order.clientOrderId() : given;
    }

    /** Whether a replace has given this ClOrdID to an order that is still open. */
    boolean isOfReplacedOrder(final String name) {
        return reported.of(named(name).now().orderId()) != null;
    }

    /** Registers a replace request, and returns a task that takes its ClOrdID back. */
    Runnable onRequested(final String name, final Target target) {
        final Target previous = requested.remove(name);
        requested.put(name, target);
        if (requested.size() > MAX_REQUESTED) {
            requested.remove(requested.keySet().iterator().next());
        }
        return () -> requested.computeIfPresent(name, (key, current) -> current == target ? previous : current);
    }

    /** A new order takes its ClOrdID over from an earlier replace. */
    void onPlaced(final String name) {
        requested.remove(name);
    }

    void onReplaced(final long orderId, final String name) {
        reported.assign(orderId, name);
    }

    void onClosed(final long orderId) {
        reported.forget(orderId);
    }
}
