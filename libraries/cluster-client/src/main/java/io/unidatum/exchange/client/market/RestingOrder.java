package io.unidatum.exchange.client.market;

/**
 * An order's place in a book. A process that holds all orders anyway extends this class, so that its books need no
 * object and no index of their own for each order.
 */
public class RestingOrder {
    long publicId;
    long price;
    long displayed;
    boolean isInWindow;
    RestingOrder previous;
    RestingOrder next;

    /**
     * Returns the order's id on the public feeds: the instrument sequence of the event with which the order, or its
     * iceberg slice, joined its queue. It reveals nothing that is not public, and ids ascend within a price level.
     *
     * @return 0 if the order has not rested yet, or an amendment has taken it out of the book. An order that a trade or
     *     a cancel has removed keeps its last id.
     */
    public final long publicId() {
        return publicId;
    }

    /** The limit or protection price, in units of 10<sup>-8</sup> quote per base. */
    public final long price() {
        return price;
    }

    /** The quantity that the book shows, in units of 10<sup>-8</sup> base; 0 if the order does not rest. */
    public final long displayed() {
        return displayed;
    }

    /** The next order of the same side in price-time priority, or null. Valid only while this order rests. */
    public final RestingOrder behind() {
        return next;
    }

    /** Sets the price, which must not change while the order rests. */
    protected final void price(final long newPrice) {
        price = newPrice;
    }
}
