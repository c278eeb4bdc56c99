package io.unidatum.exchange.marketdata;

/** An instrument's trades within the rolling 24 hours, the volume in the base asset; all 0 without any. */
record WindowSummary(long open, long high, long low, long volume, long quoteVolume, long tradeCount) {}
