package io.unidatum.exchange.gateway.core.view;

import io.unidatum.exchange.sbe.common.OrderStatus;
import java.util.EnumSet;
import java.util.Set;

/** Selects orders of an account. Instrument 0 and a null client order id match any. */
public record OrderFilter(long account, int instrumentId, Set<OrderStatus> statuses, String clientOrderId, Span span) {
    /** Orders that can still trade. */
    public static final Set<OrderStatus> OPEN = EnumSet.of(OrderStatus.NEW, OrderStatus.PARTIALLY_FILLED);

    /** Orders that cannot trade any more. */
    public static final Set<OrderStatus> CLOSED =
            EnumSet.of(OrderStatus.FILLED, OrderStatus.CANCELLED, OrderStatus.REJECTED, OrderStatus.EXPIRED);

    /** Selects the newest orders below an order id, newest first. Pass {@link Long#MAX_VALUE} for no upper bound. */
    public OrderFilter(
            final long account,
            final int instrumentId,
            final Set<OrderStatus> statuses,
            final String clientOrderId,
            final long before,
            final int limit) {
        this(account, instrumentId, statuses, clientOrderId, Span.newest(limit).before(before));
    }

    /** Returns the exclusive upper bound on order ids. */
    public long before() {
        return span.beforeId();
    }

    /** Returns the maximum number of orders. */
    public int limit() {
        return span.limit();
    }

    public boolean wantsClosed() {
        return statuses.stream().anyMatch(CLOSED::contains);
    }

    /** Selects open orders, newest first; instrument 0 stands for any. */
    public static OrderFilter open(final long account, final int instrumentId, final int limit) {
        return new OrderFilter(account, instrumentId, OPEN, null, Long.MAX_VALUE, limit);
    }
}
