package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.gateway.core.view.InstrumentInfo;

/** A copy of a market's ticker and of its best bid and ask, which any thread may read. */
public record MarketSummary(InstrumentInfo instrument, FeedMessage.Ticker ticker, BookLevels best) {
    static MarketSummary of(final InstrumentInfo instrument, final LiveMarket market) {
        return new MarketSummary(instrument, market.ticker(), market.top(1));
    }
}
