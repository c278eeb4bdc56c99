package io.unidatum.exchange.marketdata;

/** An instrument's rolling 24-hour statistics, with the volume in the base asset. All 0 if there were no trades. */
record WindowSummary(long open, long high, long low, long volume, long quoteVolume, long tradeCount) {}
