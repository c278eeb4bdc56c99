/**
 * Market data: books and trades from the read model, tickers from the publishers, and encodings for clients. Start
 * with {@link io.unidatum.exchange.gateway.core.market.MarketHub}.
 *
 * <p>{@link io.unidatum.exchange.gateway.core.market.JournalFeed} with its taps, and the subscriber of the publishers'
 * feed, run on the read model's thread. Everything else here is confined to one event loop.
 */
package io.unidatum.exchange.gateway.core.market;
