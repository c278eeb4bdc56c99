package io.unidatum.exchange.marketdata;

import io.unidatum.exchange.client.market.PriceLevels;

/** An instrument's best prices, last trade and 24-hour statistics. Missing prices and quantities are 0. */
record TickerSummary(
        long bestBid,
        long bestBidQuantity,
        long bestAsk,
        long bestAskQuantity,
        long lastPrice,
        long lastQuantity,
        WindowSummary window) {

    static TickerSummary of(final PublishedMarket market) {
        final PriceLevels bids = market.bids();
        final PriceLevels asks = market.asks();
        return new TickerSummary(
                bids.size() == 0 ? 0 : bids.price(0),
                bids.size() == 0 ? 0 : bids.quantity(0),
                asks.size() == 0 ? 0 : asks.price(0),
                asks.size() == 0 ? 0 : asks.quantity(0),
                market.lastPrice(),
                market.lastQuantity(),
                market.window().summary());
    }
}
