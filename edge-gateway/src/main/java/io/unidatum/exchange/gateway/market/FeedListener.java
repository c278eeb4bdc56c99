package io.unidatum.exchange.gateway.market;

/** Hears of each message of the feed that is about a market, in order, on the hub's event loop. */
@FunctionalInterface
public interface FeedListener {
    /** A message has changed a market. */
    void on(Market market, FeedMessage message);
}
