package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;

/** Gives any thread access to the market hub by running queries on its event loop. */
public record Markets(MarketHub hub, Executor loop) {
    /** Queries a market. Fails with MARKET_DATA_UNAVAILABLE if its book has not been received yet. */
    public <T> CompletableFuture<T> query(final InstrumentInfo instrument, final Function<LiveMarket, T> query) {
        return CompletableFuture.supplyAsync(() -> query.apply(hub.require(instrument)), loop);
    }

    /** Summarises those of several markets that {@linkplain MarketHub#having have the data}. */
    public CompletableFuture<List<MarketSummary>> summaries(
            final List<InstrumentInfo> instruments, final Predicate<LiveMarket> hasData) {
        return CompletableFuture.supplyAsync(() -> hub.having(instruments, hasData), loop);
    }
}
