package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.sbe.common.ListType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks a session's order lists until all their orders have closed. The journal may report a close before the list's
 * response has been sent. Confined to the connection's event loop.
 */
final class OpenLists {
    /** Prefix of the session note that holds the indexes of a list's closed orders, one digit each. */
    private static final String CLOSED = "closed ";

    /** Prefix of the session note that marks a list as starting with an entry order. */
    private static final String ENTRY = "entry ";

    private static final int MAX_EARLY_LISTS = 100_000;

    private final FixClient client;
    private final ReportedIds names;
    private final Map<Long, List<Long>> early = new LinkedHashMap<>();
    private int unanswered;

    OpenLists(final FixClient client) {
        this.client = client;
        this.names = new ReportedIds(client, "list ");
    }

    /** Returns the id of the order to cancel so that the named list ends, or null if no open list has this name. */
    Long find(final String name) {
        final Long id = names.find(name);
        if (id == null) {
            return null;
        }
        // Cancelling an exit also cancels its entry, but not vice versa.
        final int first = client.notes().containsKey(ENTRY + id) ? 1 : 0;
        return id + first + (closed(id).contains(String.valueOf(first)) ? 1 : 0);
    }

    void begin() {
        unanswered++;
    }

    void answered() {
        unanswered--;
        if (unanswered == 0) {
            early.clear();
        }
    }

    /** Registers a placed list, and returns whether it has already ended. */
    boolean placed(final OrderListing list, final String name) {
        names.assign(list.id(), name);
        if (list.type() != ListType.OCO) {
            client.note(ENTRY + list.id(), "Y");
        }
        final List<Long> closed = early.getOrDefault(list.id(), List.of());
        answered();
        boolean hasEnded = false;
        for (final long orderId : closed) {
            hasEnded |= close(list, orderId) != null;
        }
        return hasEnded;
    }

    /**
     * Like {@link #placed}, but for a list that an earlier attempt placed. Its closed orders are recorded here, because
     * the journal may not report them again.
     */
    boolean found(final List<OrderRecord> orders, final String name) {
        final OrderListing list = orders.get(0).list();
        boolean hasEnded = placed(list, name);
        for (final OrderRecord order : orders) {
            if (!order.isOpen()) {
                hasEnded |= close(list, order.orderId()) != null;
            }
        }
        return hasEnded;
    }

    /** Records that an order has closed. Returns the list's name if this ended the list, otherwise null. */
    String onClosed(final OrderListing list, final long orderId) {
        if (unanswered > 0) {
            early.computeIfAbsent(list.id(), id -> new ArrayList<>()).add(orderId);
            if (early.size() > MAX_EARLY_LISTS) {
                early.remove(early.keySet().iterator().next());
            }
        }
        return close(list, orderId);
    }

    private String close(final OrderListing list, final long orderId) {
        final String name = names.of(list.id());
        final String place = Long.toString(orderId - list.id());
        if (name == null || closed(list.id()).contains(place)) {
            return null;
        }
        final String closed = closed(list.id()) + place;
        if (closed.length() < list.size()) {
            client.note(CLOSED + list.id(), closed);
            return null;
        }
        client.note(CLOSED + list.id(), null);
        client.note(ENTRY + list.id(), null);
        names.forget(list.id());
        return name;
    }

    private String closed(final long listId) {
        return client.notes().getOrDefault(CLOSED + listId, "");
    }
}
