package io.unidatum.exchange.client.market;

/** What has happened to an order in a book. */
public enum OrderAction {
    /** It has joined the back of its price level. */
    ADD,
    /** It displays less than before, and keeps its place. */
    CHANGE,
    /** It has traded, and leaves the book if it displays nothing more. */
    TRADE,
    /** It has left the book without a trade. */
    REMOVE
}
