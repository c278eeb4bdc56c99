package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.protocol.Decimal8;
import java.util.List;

/** An instrument and the price grid on which a load trades it. Amounts are in units of 10<sup>-8</sup>. */
record LoadMarket(int instrumentId, String symbol, long middle, long step, long lot) {
    /** The instruments that {@code exchange run} creates. */
    static final List<LoadMarket> ALL = List.of(
            of(1, "DEC/USD", "100", "0.01", "0.1"),
            of(2, "BTC/USD", "60000", "1", "0.001"),
            of(3, "ETH/USD", "3000", "0.5", "0.01"),
            of(4, "DEC/BTC", "0.0016", "0.000001", "0.1"));

    private static LoadMarket of(
            final int instrumentId, final String symbol, final String middle, final String step, final String lot) {
        return new LoadMarket(instrumentId, symbol, Decimal8.parse(middle), Decimal8.parse(step), Decimal8.parse(lot));
    }

    static LoadMarket of(final String symbol) {
        return ALL.stream()
                .filter(market -> market.symbol().equals(symbol))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the price that is {@code steps} steps from the mid price. */
    long price(final int steps) {
        return middle + step * steps;
    }

    long quantity(final int lots) {
        return lot * lots;
    }
}
