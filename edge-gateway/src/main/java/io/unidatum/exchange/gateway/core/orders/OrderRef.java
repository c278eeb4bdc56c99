package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.core.view.OrderRecord;

/** Identifies an order by its order id or, if that is 0, by its client order id, which is otherwise empty. */
public record OrderRef(long orderId, String clientOrderId) {
    /** Refers to an order by its positive order id. */
    public static OrderRef of(final long orderId) {
        return new OrderRef(orderId, "");
    }

    /** Refers to an order by its non-empty client order id. */
    public static OrderRef of(final String clientOrderId) {
        return new OrderRef(0, clientOrderId);
    }

    /** Whether an order has the id that this refers to. */
    public boolean isOf(final OrderRecord order) {
        return orderId == 0 ? clientOrderId.equals(order.clientOrderId()) : orderId == order.orderId();
    }
}
