package io.unidatum.exchange.marketdata;

/** A pooled {@link OrderQueue} entry for an order's displayed quantity. Each iceberg slice gets a new entry. */
final class RestingOrder {
    /**
     * The order's id on the public feed. It reveals only when the order joined the book, which is already public. Ids
     * ascend within a price level.
     */
    long publicId;

    long price;
    long quantity;

    /** The last published quantity; 0 if receivers do not have the order. */
    long published;

    boolean isInWindow;
    boolean isTouched;
    RestingOrder previous;
    RestingOrder next;

    /** Returns the quantity to publish, which is 0 while the order is outside the published window. */
    long shown() {
        return isInWindow ? quantity : 0;
    }
}
