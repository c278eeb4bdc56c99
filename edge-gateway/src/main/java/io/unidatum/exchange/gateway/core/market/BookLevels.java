package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.sbe.common.InstrumentStatus;

/** A copy of some levels of a book, best first, which any thread may read. */
public record BookLevels(
        String symbol,
        long sequence,
        long timeNs,
        InstrumentStatus status,
        FeedMessage.Levels bids,
        FeedMessage.Levels asks) {
    /** The size of one side's JSON, as {@link io.unidatum.exchange.gateway.api.LazyJson} counts it. */
    public static int rows(final FeedMessage.Levels side) {
        return side.prices().length / 2;
    }

    static BookLevels of(final LiveMarket market, final FeedMessage.Levels bids, final FeedMessage.Levels asks) {
        final MarketBook book = market.book();
        return new BookLevels(market.symbol(), book.sequence(), book.timeNs(), book.status(), bids, asks);
    }
}
