package io.unidatum.exchange.gateway.orders;

/** Which order is meant: by its id, or if that is 0 by the client's, which is empty otherwise. */
public record OrderName(long orderId, String clientOrderId) {
    /** By the exchange's id, above 0. */
    public static OrderName of(final long orderId) {
        return new OrderName(orderId, "");
    }

    /** By the client's id, which is not empty. */
    public static OrderName of(final String clientOrderId) {
        return new OrderName(0, clientOrderId);
    }
}
