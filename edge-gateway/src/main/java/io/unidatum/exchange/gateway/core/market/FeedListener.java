package io.unidatum.exchange.gateway.core.market;

/** Receives each market-specific feed message, in order, on the hub's event loop. */
@FunctionalInterface
public interface FeedListener {
    /** Called after a message has been applied to its market. */
    void on(LiveMarket market, FeedMessage message);

    /** Called after the last message of a batch. */
    default void onBatchEnd() {}
}
