package io.unidatum.exchange.gateway.history;

import io.unidatum.exchange.gateway.market.FeedMessage;
import io.unidatum.exchange.gateway.view.Fill;
import io.unidatum.exchange.gateway.view.Instrument;
import io.unidatum.exchange.gateway.view.OrderFilter;
import io.unidatum.exchange.gateway.view.OrderRecord;
import io.unidatum.exchange.gateway.view.Span;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * What has happened, the same at each gateway: from PostgreSQL, and from the live feeds what is not written there yet.
 * An answer has everything up to the present; if it cannot, it fails with an {@link
 * io.unidatum.exchange.gateway.api.ApiException} 503, or says in {@link Page#warning} what may be missing. Futures may
 * complete on any thread. Thread safe.
 */
public interface TradingHistory {
    /** Most rows that one question gets. */
    int MAX_ROWS = 1_000;

    /** In place of the time from which on candles are wanted: the last ones. */
    long LATEST = -1;

    /**
     * A market's candles, without gaps from its first trade to the running candle.
     *
     * @param fromNs the first ones that begin then or later, ns; {@link #LATEST} for the last ones.
     * @param beforeNs only those that begin earlier, ns; {@link Long#MAX_VALUE} for all.
     * @return oldest first.
     */
    CompletableFuture<List<Candle>> candles(
            Instrument instrument, CandleInterval interval, long fromNs, long beforeNs, int limit);

    /** How far {@link #averagePrice} looks back. */
    int AVERAGED_MINUTES = 5;

    /**
     * What a unit was traded at on average in the last minutes; if there was no trade, the last price.
     *
     * @return units of 10<sup>-8</sup>, 0 if there never was one.
     */
    default CompletableFuture<Long> averagePrice(final Instrument instrument) {
        return candles(instrument, CandleInterval.MINUTE, LATEST, Long.MAX_VALUE, AVERAGED_MINUTES)
                .thenApply(Candle::averagePrice);
    }

    /**
     * Has the feed's market know its latest trades, also those from before this gateway started.
     *
     * @return false if some may be missing.
     */
    default CompletableFuture<Boolean> completeLatest(final Instrument instrument, final int count) {
        return CompletableFuture.completedFuture(true);
    }

    CompletableFuture<Page<FeedMessage.Trade>> trades(Instrument instrument, Span span);

    /** An account's fills. Of a trade with itself, as auctions may have, it gets both on one page. */
    CompletableFuture<Page<Fill>> fills(FillFilter filter, long minSequence);

    /** An account's orders, open and closed, as of a sequence at least. */
    CompletableFuture<Page<OrderRecord>> orders(OrderFilter filter, long minSequence);
}
