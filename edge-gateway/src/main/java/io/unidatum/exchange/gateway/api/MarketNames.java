package io.unidatum.exchange.gateway.api;

/** Converts market symbols for protocols that use no separator. Stateless. */
public final class MarketNames {
    private MarketNames() {}

    /** Joins the two assets of a market: {@code DEC/USD} becomes {@code DECUSD}. */
    public static String joined(final String symbol) {
        final int slash = symbol.indexOf('/');
        return slash < 0 ? symbol : symbol.substring(0, slash).concat(symbol.substring(slash + 1));
    }

    /** Returns the quote asset, which is also the fee asset. */
    public static String quote(final String symbol) {
        return symbol.substring(symbol.indexOf('/') + 1);
    }
}
