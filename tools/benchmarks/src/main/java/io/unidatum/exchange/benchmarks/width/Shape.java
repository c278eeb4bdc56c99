package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.benchmarks.Settings;

/**
 * The size of an exchange.
 *
 * @param days the time over which the trades are spread; 0 leaves them in the present.
 * @param accounts the customers who buy from the measured account.
 * @param orders the open orders of the measured account.
 */
record Shape(int markets, int days, int accounts, int trades, int orders) {
    private static final int GROWTH = 10;

    /** Returns the large size. */
    static Shape of(final Settings settings) {
        return new Shape(
                settings.count("MARKETS", 40, 1),
                settings.count("DAYS", 100, 0),
                settings.count("ACCOUNTS", 1_000, 1),
                settings.count("TRADES", 1_000_000, 10_000),
                settings.count("ORDERS", 10_000, 1));
    }

    /** Returns the usual size, which is a tenth of this one in every respect. */
    Shape tenth() {
        return new Shape(tenth(markets), tenth(days), tenth(accounts), tenth(trades), tenth(orders));
    }

    private static int tenth(final int count) {
        return (count + GROWTH - 1) / GROWTH;
    }
}
