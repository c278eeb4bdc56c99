/**
 * Market data: received from the md-publisher's feed, kept as books, trades and tickers, and encoded for clients. Start
 * with {@link io.unidatum.exchange.gateway.core.market.MarketHub}.
 *
 * <p>The feed is read on the feeds' thread; everything else here is confined to one event loop.
 */
package io.unidatum.exchange.gateway.core.market;
