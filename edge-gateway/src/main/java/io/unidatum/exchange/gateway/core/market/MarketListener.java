package io.unidatum.exchange.gateway.core.market;

/** A recipient of market data. Called on the hub's event loop. */
public interface MarketListener {
    /** Whether the listener can accept more data. If not, updates are dropped and a snapshot follows later. */
    boolean isWritable();

    /** Sends a snapshot or an update, in the listener's encoding. */
    void send(MarketMessage message);

    /** Builds the encoding that {@link #send} is going to need. May be called from any thread. */
    void encode(MarketMessage message);

    /** Sends the confirmation of a subscription. */
    default void confirm(final MarketMessage confirmation) {
        send(confirmation);
    }
}
