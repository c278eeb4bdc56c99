package io.unidatum.exchange.gateway.core.market;

/** Produces a market's level 3 messages only while they have subscribers. Called on the hub's event loop. */
public interface OrderSource {
    /** Requests a snapshot of a level 3 channel, and the updates after it. */
    void start(int instrumentId, Channel channel);

    /** Ends the updates of a level 3 channel. Those that are on their way still arrive. */
    void stop(int instrumentId, Channel channel);
}
