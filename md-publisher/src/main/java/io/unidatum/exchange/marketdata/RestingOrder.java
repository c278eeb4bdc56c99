package io.unidatum.exchange.marketdata;

/** What an order displays, at its place in an {@link OrderQueue}. Each part of an iceberg is another one. Reused. */
final class RestingOrder {
    /** Says nothing but when it joined the book, which everybody saw; so ids ascend along a price level. */
    long publicId;

    long price;
    long quantity;

    /** The quantity that the feed last told; 0 if its receivers do not have the order. */
    long published;

    boolean isInWindow;
    boolean isTouched;
    RestingOrder previous;
    RestingOrder next;

    /** The quantity that the feed's receivers should have. */
    long shown() {
        return isInWindow ? quantity : 0;
    }
}
