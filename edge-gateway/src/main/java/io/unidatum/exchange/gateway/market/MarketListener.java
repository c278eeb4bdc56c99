package io.unidatum.exchange.gateway.market;

/** Somebody who can be sent text, on the hub's event loop. */
public interface MarketListener {
    /** Whether there is room for more. If not, updates are left out and a snapshot makes up for them later. */
    boolean isWritable();

    /** Sends a JSON message. */
    void send(String text);
}
