/**
 * Derives market data from the event journal: books by level and by order, trades and tickers. The data is published as
 * an SBE feed over Aeron and written to Redis.
 *
 * <p>One thread follows the journal, maintains the markets and publishes the feed without blocking. A second thread
 * writes the latest state to Redis, so neither a slow receiver nor a Redis outage stalls the first. All values come
 * from the journal, so every publisher instance produces the same data. Start with
 * {@link io.unidatum.exchange.marketdata.MarketDataPublisher}.
 */
package io.unidatum.exchange.marketdata;
