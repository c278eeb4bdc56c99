package io.unidatum.exchange.gateway.view;

import io.unidatum.exchange.sbe.common.OrderStatus;
import java.util.EnumSet;
import java.util.Set;

/** Which of an account's orders are asked for; instrument 0 and a null client order id stand for any. */
public record OrderFilter(long account, int instrumentId, Set<OrderStatus> statuses, String clientOrderId, Span span) {
    /** Orders that can still trade. */
    public static final Set<OrderStatus> OPEN = EnumSet.of(OrderStatus.NEW, OrderStatus.PARTIALLY_FILLED);

    /** Orders that cannot trade any more. */
    public static final Set<OrderStatus> CLOSED =
            EnumSet.of(OrderStatus.FILLED, OrderStatus.CANCELLED, OrderStatus.REJECTED, OrderStatus.EXPIRED);

    /** Asks for the newest orders below an id, newest first; {@link Long#MAX_VALUE} for all. */
    public OrderFilter(
            final long account,
            final int instrumentId,
            final Set<OrderStatus> statuses,
            final String clientOrderId,
            final long before,
            final int limit) {
        this(account, instrumentId, statuses, clientOrderId, Span.newest(limit).before(before));
    }

    /** Only orders with ids below this are wanted. */
    public long before() {
        return span.beforeId();
    }

    /** The number of orders that are wanted at most. */
    public int limit() {
        return span.limit();
    }

    public boolean wantsClosed() {
        return statuses.stream().anyMatch(CLOSED::contains);
    }

    /** Asks for open orders, newest first; instrument 0 stands for any. */
    public static OrderFilter open(final long account, final int instrumentId, final int limit) {
        return new OrderFilter(account, instrumentId, OPEN, null, Long.MAX_VALUE, limit);
    }
}
