package io.unidatum.exchange.gateway.market;

/** Somebody who can be sent market data, on the hub's event loop. */
public interface MarketListener {
    /** Whether there is room for more. If not, updates are left out and a snapshot makes up for them later. */
    boolean isWritable();

    /** Sends a snapshot or an update, in the listener's encoding. */
    void send(MarketMessage message);

    /** Sends the confirmation of a subscription. */
    default void confirm(final MarketMessage confirmation) {
        send(confirmation);
    }
}
