package io.unidatum.exchange.gateway.fix.order;

import io.unidatum.exchange.gateway.fix.session.FixClient;
import java.util.HashMap;
import java.util.Map;

/**
 * What a client calls its orders, or its lists, where the cluster does not know it: to replace an order gives it a new
 * ClOrdID. The session keeps it until the order is closed. In the client's turn.
 */
final class GivenNames {
    private final FixClient client;
    private final String kind;
    private final Map<String, Long> ids = new HashMap<>();

    /** Begins with those of the session's notes whose names begin with the kind. */
    GivenNames(final FixClient client, final String kind) {
        this.client = client;
        this.kind = kind;
        client.notes().forEach((note, name) -> {
            if (note.startsWith(kind)) {
                ids.put(name, Long.parseLong(note.substring(kind.length())));
            }
        });
    }

    /** What a name was given to; null for nothing. */
    Long find(final String name) {
        return ids.get(name);
    }

    /** The name that was given; null for none. */
    String of(final long id) {
        return client.notes().get(kind + id);
    }

    void give(final long id, final String name) {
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
