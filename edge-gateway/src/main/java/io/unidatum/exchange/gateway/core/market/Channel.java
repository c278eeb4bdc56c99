package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.publicdata.DataChannel;
import java.util.Locale;
import java.util.stream.Stream;

/** The channels to which clients can subscribe. */
public enum Channel {
    /** Levels of a book. */
    ORDERBOOK,
    /** Trades of a symbol. */
    TRADES,
    /** Rolling 24-hour statistics of a symbol. */
    TICKER,
    /** Prices and volume of a symbol by interval. */
    CANDLES,
    /** An account's own orders, fills and balances. */
    ACCOUNT,
    /** The individual orders at the top of a book. */
    LEVEL3,
    /** Every event of every order in a book. */
    LEVEL3_COMPLETE;

    /** The channel's name on the wire, in lower case. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The channel in SBE; null if it is served in JSON only. */
    public DataChannel sbe() {
        return switch (this) {
            case ORDERBOOK -> DataChannel.ORDERBOOK;
            case LEVEL3 -> DataChannel.LEVEL3;
            case LEVEL3_COMPLETE -> DataChannel.LEVEL3_COMPLETE;
            case TRADES -> DataChannel.TRADES;
            case TICKER -> DataChannel.TICKER;
            default -> null;
        };
    }

    /** Returns the channel for an SBE value, or null. */
    public static Channel of(final DataChannel sbe) {
        return Stream.of(values())
                .filter(channel -> channel.sbe() == sbe)
                .findAny()
                .orElse(null);
    }

    /** Returns the channel with the given name, or null. */
    public static Channel of(final String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "orderbook" -> ORDERBOOK;
            case "level3" -> LEVEL3;
            case "level3_complete" -> LEVEL3_COMPLETE;
            case "trades" -> TRADES;
            case "ticker" -> TICKER;
            case "candles" -> CANDLES;
            case "account" -> ACCOUNT;
            default -> null;
        };
    }
}
