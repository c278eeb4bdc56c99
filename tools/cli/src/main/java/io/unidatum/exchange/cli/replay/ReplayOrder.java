package io.unidatum.exchange.cli.replay;

/** The state of a recorded order during replay. Quantities and price have 8 decimals. Not thread safe. */
final class ReplayOrder {
    private final String clientOrderId;
    private final long account;
    private final boolean buy;
    private final long price;
    private long quantity;
    private long executed;
    private String orderId;
    private boolean gone;

    ReplayOrder(
            final String clientOrderId, final long account, final boolean buy, final long price, final long quantity) {
        this.clientOrderId = clientOrderId;
        this.account = account;
        this.buy = buy;
        this.price = price;
        this.quantity = quantity;
    }

    String clientOrderId() {
        return clientOrderId;
    }

    long account() {
        return account;
    }

    boolean isBuy() {
        return buy;
    }

    long price() {
        return price;
    }

    /** Returns the total quantity, including the executed part. */
    long quantity() {
        return quantity;
    }

    /** Returns the remaining quantity according to the recording. */
    long leaves() {
        return quantity - executed;
    }

    /** Returns the exchange's order id, or null until the order is acknowledged. */
    String orderId() {
        return orderId;
    }

    void orderId(final String id) {
        orderId = id;
    }

    /** Returns whether the order was filled, cancelled or rejected. */
    boolean isGone() {
        return gone;
    }

    void end() {
        gone = true;
    }

    void reduceBy(final long size) {
        quantity -= size;
    }

    void execute(final long size) {
        executed += size;
        if (executed >= quantity) {
            gone = true;
        }
    }
}
