package io.unidatum.exchange.cli.replay;

import java.nio.file.Path;

/**
 * The options of a replay.
 *
 * @param book the LOBSTER order book file, or null.
 * @param sizeUnit the quantity of one share, with 8 decimals.
 * @param ratePerSecond the maximum request rate.
 */
record ReplayOptions(Path messages, Path book, String symbol, long sizeUnit, int window, int ratePerSecond) {}
