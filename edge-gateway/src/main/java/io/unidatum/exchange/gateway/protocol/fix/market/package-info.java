/**
 * Market data over FIX: order books, best prices, trades and the list of symbols. Start with {@link
 * io.unidatum.exchange.gateway.protocol.fix.market.MarketDataService}.
 */
package io.unidatum.exchange.gateway.protocol.fix.market;
