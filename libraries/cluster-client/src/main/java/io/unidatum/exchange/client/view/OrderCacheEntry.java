package io.unidatum.exchange.client.view;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * An order's entry in the history cache. Evicting it drops only the fills of an open order, but drops a closed order
 * entirely.
 */
final class OrderCacheEntry extends HistoryCache.Entry {
    private static final int ENTRY_BYTES = 112;
    private static final int FILL_BYTES = 120;
    private static final int ORDER_BYTES = 280;
    private static final int CLIENT_ID_BYTES = 136;
    private static final int SPECIAL_TERMS_BYTES = 536;

    private final ViewState state;
    private final OrderView order;
    private final List<FillView> fills = new ArrayList<>(0);

    OrderCacheEntry(final ViewState state, final OrderView order) {
        this.state = state;
        this.order = order;
    }

    List<FillView> fills() {
        return Collections.unmodifiableList(fills);
    }

    void add(final FillView fill) {
        if (fills.size() < state.maxFillsPerOrder) {
            fills.add(fill);
        }
    }

    /** Inserts the fills from before the state image, unless they are already present. */
    void restore(final List<FillView> stored) {
        if (fills.isEmpty() || fills.get(0).sequence() > state.imageSequence) {
            final List<FillView> later = List.copyOf(fills);
            fills.clear();
            stored.stream()
                    .filter(fill -> fill.sequence() <= state.imageSequence)
                    .forEach(this::add);
            later.forEach(this::add);
        }
    }

    int size() {
        int size = ENTRY_BYTES + FILL_BYTES * fills.size();
        if (!order.isOpen()) {
            size += ORDER_BYTES;
            size += order.clientOrderId().isEmpty() ? 0 : CLIENT_ID_BYTES;
            size += order.isPlain() ? 0 : SPECIAL_TERMS_BYTES;
        }
        return size;
    }

    @Override
    void onEvicted() {
        order.history = null;
        if (!order.isOpen()) {
            state.forget(order);
        }
    }
}
