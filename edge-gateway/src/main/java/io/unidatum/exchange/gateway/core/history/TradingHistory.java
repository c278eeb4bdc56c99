package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Queries the trading history, with the same results on every gateway. Data comes from PostgreSQL, and from the live
 * feeds if it is not stored yet. A query that cannot be complete up to the present either fails with an
 * {@link io.unidatum.exchange.gateway.api.ApiException} such as HISTORY_UNAVAILABLE or sets {@link Page#warning}.
 * Futures may complete on any thread. Thread safe.
 */
public interface TradingHistory {
    /** Maximum rows per query. */
    int MAX_ROWS = 1_000;

    /** A start time that selects the most recent candles. */
    long LATEST = -1;

    /**
     * Returns a market's candles, which are contiguous from its first trade to the present.
     *
     * @param fromNs the earliest start time, or {@link #LATEST} for the most recent candles.
     * @param beforeNs the exclusive upper bound on start times, or {@link Long#MAX_VALUE} for none.
     * @return oldest first.
     */
    CompletableFuture<List<Candle>> candles(
            InstrumentInfo instrument, CandleInterval interval, long fromNs, long beforeNs, int limit);

    /** The window of {@link #averagePrice}. */
    int AVERAGED_MINUTES = 5;

    /**
     * Returns the volume-weighted average price over {@link #AVERAGED_MINUTES}, or the last price if there were no
     * trades.
     *
     * @return the price in units of 10<sup>-8</sup>, or 0 if the market has never traded.
     */
    default CompletableFuture<Long> averagePrice(final InstrumentInfo instrument) {
        return candles(instrument, CandleInterval.MINUTE, LATEST, Long.MAX_VALUE, AVERAGED_MINUTES)
                .thenApply(Candle::averagePrice);
    }

    /**
     * Loads the latest trades into the market hub, including those from before this gateway started.
     *
     * @return false if some may be missing.
     */
    default CompletableFuture<Boolean> completeLatest(final InstrumentInfo instrument, final int count) {
        return CompletableFuture.completedFuture(true);
    }

    CompletableFuture<Page<FeedMessage.Trade>> trades(InstrumentInfo instrument, Span span);

    /** Returns an account's fills. Both sides of a self-trade, which auctions allow, are on the same page. */
    CompletableFuture<Page<Fill>> fills(FillFilter filter, long minSequence);

    /** Returns an account's open and closed orders, as of {@code minSequence} or later. */
    CompletableFuture<Page<OrderRecord>> orders(OrderFilter filter, long minSequence);
}
