package io.unidatum.exchange.gateway.core.market;

import java.util.function.Supplier;

/**
 * A message shared by listeners. Each encoding is built lazily and cached, so the message must be sent before its
 * market changes again. Confined to the hub's event loop.
 */
public final class MarketMessage {
    private final Supplier<String> toJson;
    private final Supplier<byte[]> toSbe;
    private String json;
    private byte[] sbe;

    MarketMessage(final Supplier<String> toJson, final Supplier<byte[]> toSbe) {
        this.toJson = toJson;
        this.toSbe = toSbe;
    }

    /** A message of a channel that has no SBE encoding. */
    public static MarketMessage of(final String json) {
        return new MarketMessage(() -> json, null);
    }

    public String json() {
        if (json == null) {
            json = toJson.get();
        }
        return json;
    }

    /** The whole frame, which must not be changed. */
    public byte[] sbe() {
        if (sbe == null) {
            sbe = toSbe.get();
        }
        return sbe;
    }
}
