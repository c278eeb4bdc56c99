package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import java.util.HashMap;
import java.util.Map;

/**
 * The ids under which a session reports its open orders or lists, where the cluster has others. They are stored with
 * the session, together with the report that introduces them. Confined to the connection's event loop.
 */
final class ReportedIds {
    private final FixClient client;
    private final String kind;
    private final Map<String, Long> ids = new HashMap<>();

    /** Restores the ids from the session notes whose names start with {@code kind}. */
    ReportedIds(final FixClient client, final String kind) {
        this.client = client;
        this.kind = kind;
        client.notes().forEach((note, name) -> {
            if (note.startsWith(kind)) {
                ids.put(name, Long.parseLong(note.substring(kind.length())));
            }
        });
    }

    /** Returns the order or list id for a reported id, or null. */
    Long find(final String name) {
        return ids.get(name);
    }

    /** Returns the reported id of an order or list, or null. */
    String of(final long id) {
        return client.notes().get(kind + id);
    }

    void assign(final long id, final String name) {
        forget(id);
        client.note(kind + id, name);
        ids.put(name, id);
    }

    void forget(final long id) {
        final String name = of(id);
        if (name != null) {
            client.note(kind + id, null);
            ids.remove(name, id);
        }
    }
}
