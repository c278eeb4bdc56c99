package io.unidatum.exchange.gateway.market;

import java.util.Locale;

/** What can be subscribed to. */
public enum Channel {
    /** Levels of a book. */
    ORDERBOOK,
    /** Trades of a symbol. */
    TRADES,
    /** The rolling 24 hours of a symbol. */
    TICKER,
    /** Prices and volume of a symbol by interval. */
    CANDLES,
    /** An account's own orders, fills and balances. */
    ACCOUNT;

    /** The channel's name on the wire, in lower case. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** By its name; null if there is none. */
    public static Channel of(final String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "orderbook" -> ORDERBOOK;
            case "trades" -> TRADES;
            case "ticker" -> TICKER;
            case "candles" -> CANDLES;
            case "account" -> ACCOUNT;
            default -> null;
        };
    }
}
