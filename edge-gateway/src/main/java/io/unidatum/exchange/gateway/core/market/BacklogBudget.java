package io.unidatum.exchange.gateway.core.market;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Bounds the order events that all markets together keep for subscribers who are behind. The markets that have a
 * backlog share the budget equally. Confined to the hub's event loop.
 */
final class BacklogBudget {
    /** An event takes about 300 bytes together with its encodings. */
    static final int MAX_EVENTS = 32_000;

    private final Map<Holder, Integer> sizes = new HashMap<>();

    /** Keeps the backlog of one market. */
    interface Holder {
        void discardBacklog();
    }

    /** Records the new size of a market's backlog. */
    void onChange(final Holder holder, final int events) {
        if (events == 0) {
            sizes.remove(holder);
        } else {
            sizes.put(holder, events);
        }
    }

    /** Discards each backlog that exceeds its share. A quiet market's share shrinks too when other markets join. */
    void enforce() {
        if (sizes.isEmpty()) {
            return;
        }
        final int share = MAX_EVENTS / sizes.size();
        for (final Holder holder : List.copyOf(sizes.keySet())) {
            if (sizes.get(holder) > share) {
                holder.discardBacklog();
            }
        }
    }
}
