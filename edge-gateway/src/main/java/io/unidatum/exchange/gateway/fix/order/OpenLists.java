package io.unidatum.exchange.gateway.fix.order;

import io.unidatum.exchange.gateway.fix.session.FixClient;
import java.util.HashMap;
import java.util.Map;

/**
 * Lists that a session has placed, until both of their orders are closed. The journal may tell of that before the list
 * is answered. In the client's turn.
 */
final class OpenLists {
    private static final String CLOSED = "closed ";

    private final FixClient client;
    private final GivenNames names;
    private final Map<Long, Integer> early = new HashMap<>();
    private int unanswered;

    OpenLists(final FixClient client) {
        this.client = client;
        this.names = new GivenNames(client, "list ");
    }

    /** The id of a list's first order; null if no open list has this name. */
    Long find(final String name) {
        return names.find(name);
    }

    void begin() {
        unanswered++;
    }

    void refused() {
        unanswered--;
        if (unanswered == 0) {
            early.clear();
        }
    }

    /** A list was placed; returns whether it has already ended. */
    boolean placed(final long firstOrderId, final String name) {
        names.give(firstOrderId, name);
        final int closed = early.getOrDefault(firstOrderId, 0);
        refused();
        for (int i = 1; i < closed; i++) {
            onClosed(firstOrderId);
        }
        return closed > 0 && onClosed(firstOrderId) != null;
    }

    /** An order of a list is closed; returns the list's name if it has ended with that, else null. */
    String onClosed(final long firstOrderId) {
        final String name = names.of(firstOrderId);
        if (name == null) {
            if (unanswered > 0) {
                early.merge(firstOrderId, 1, Integer::sum);
            }
            return null;
        }
        final boolean isLast = client.notes().containsKey(CLOSED + firstOrderId);
        client.note(CLOSED + firstOrderId, isLast ? null : "Y");
        if (!isLast) {
            return null;
        }
        names.forget(firstOrderId);
        return name;
    }
}
