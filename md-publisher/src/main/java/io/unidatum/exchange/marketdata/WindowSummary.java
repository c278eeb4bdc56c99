package io.unidatum.exchange.marketdata;

import java.math.BigInteger;

/**
 * An instrument's rolling 24-hour statistics. Prices are 0 if it has never traded.
 *
 * @param open the last price before the window, or the first price in it if there is none. High and low include it.
 * @param volume in the base asset.
 */
record WindowSummary(long open, long high, long low, BigInteger volume, BigInteger quoteVolume, long tradeCount) {}
