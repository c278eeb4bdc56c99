package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.market.OrderStore;
import io.unidatum.exchange.client.market.RestingOrder;
import java.util.ArrayDeque;
import org.agrona.collections.Long2ObjectHashMap;

/** The resting orders by id. Does not allocate in steady state. Not thread safe. */
final class PooledOrders implements OrderStore {
    /** Without a limit on the pool, the publisher would retain its peak memory usage. */
    private static final int MAX_FREE = 4_096;

    private final Long2ObjectHashMap<RestingOrder> byId = new Long2ObjectHashMap<>();
    private final ArrayDeque<RestingOrder> free = new ArrayDeque<>();

    @Override
    public RestingOrder find(final long orderId) {
        return byId.get(orderId);
    }

    @Override
    public RestingOrder acquire(final long orderId) {
        RestingOrder order = byId.get(orderId);
        if (order == null) {
            order = free.isEmpty() ? new RestingOrder() : free.removeLast();
            byId.put(orderId, order);
        }
        return order;
    }

    @Override
    public void release(final long orderId) {
        final RestingOrder order = byId.remove(orderId);
        if (free.size() < MAX_FREE) {
            free.addLast(order);
        }
    }
}
