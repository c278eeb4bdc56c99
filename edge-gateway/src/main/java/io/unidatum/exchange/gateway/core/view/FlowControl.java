package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.gateway.api.ApiError;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Bounds the memory of events and order lists on their way from the read model to the event loops. Confined to the read
 * model's thread.
 */
final class FlowControl {
    static final int MAX_ITEMS = 16_000;
    static final int MAX_ORDERS_IN_LONG_LISTS = 100_000;

    private final Backlog items;
    /**
     * The backlog of long query results. They are counted separately, so that one account's long list of orders does
     * not pause the read model for all accounts.
     */
    private final Backlog longLists;

    FlowControl(final List<Executor> loops) {
        items = new Backlog(loops);
        longLists = new Backlog(loops);
    }

    /** Whether the read model may apply more events or run another query. */
    boolean hasRoom() {
        items.mark();
        longLists.mark();
        return items.size() < MAX_ITEMS;
    }

    void onEvents(final long count) {
        items.add(count);
    }

    /**
     * Counts a list of orders that is about to be copied. A long list fails with OVERLOADED if other long lists have
     * exhausted the budget.
     */
    void admitList(final int orders) {
        if (orders < Backlog.ITEMS_PER_MARKER) {
            items.add(orders);
        } else if (longLists.size() == 0 || longLists.size() + orders <= MAX_ORDERS_IN_LONG_LISTS) {
            longLists.add(orders);
        } else {
            throw ApiError.unavailable(
                    "OVERLOADED", "this gateway is sending other long lists of orders: try again in a moment");
        }
    }
}
