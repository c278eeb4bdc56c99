package io.unidatum.exchange.book;

/** Determines how long an order stays open in an {@link OrderBook}. */
public enum TimeInForce {
    /** Good till cancelled: any unfilled remainder rests in the book. */
    GTC,
    /** Immediate or cancel: any unfilled remainder is cancelled. */
    IOC,
    /** Fill or kill: the order is filled immediately and completely, or not at all. */
    FOK
}
