package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.journal.JournalPoint;
import java.util.List;

/**
 * The data for one atomic write to Redis. Immutable.
 *
 * @param complete true for all data; false for only the markets that changed since the last image.
 * @param time cluster time of the last included event in ns; 0 if there is none.
 */
record RedisImage(boolean complete, JournalPoint point, long time, List<String> symbols, List<MarketImage> markets) {}
