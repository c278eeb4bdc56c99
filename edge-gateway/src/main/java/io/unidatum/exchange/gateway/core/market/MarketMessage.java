package io.unidatum.exchange.gateway.core.market;

import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A message shared by listeners. Each encoding is built lazily and cached, so the message must be encoded before its
 * market changes again, on the hub's event loop. Only a snapshot of a book has its own copy of the data, and any thread
 * may encode it.
 */
public final class MarketMessage {
    private final Supplier<String> toJson;
    private final Supplier<byte[]> toSbe;
    private volatile String json;
    private volatile byte[] sbe;
    private volatile byte[] framedJson;
    private volatile byte[] framedSbe;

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

    /** The JSON within a transport's framing, which must be the same for all listeners. It must not be changed. */
    public byte[] json(final Function<String, byte[]> framing) {
        if (framedJson == null) {
            framedJson = framing.apply(json == null ? toJson.get() : json);
        }
        return framedJson;
    }

    /** As {@link #json(Function)}, for the SBE frame. */
    public byte[] sbe(final UnaryOperator<byte[]> framing) {
        if (framedSbe == null) {
            framedSbe = framing.apply(sbe());
        }
        return framedSbe;
    }

    /** The whole frame, which must not be changed. */
    public byte[] sbe() {
        if (sbe == null) {
            sbe = toSbe.get();
        }
        return sbe;
    }
}
