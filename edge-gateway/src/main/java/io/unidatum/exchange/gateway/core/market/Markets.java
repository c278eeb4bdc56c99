package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** Gives any thread access to the market hub by running queries on its event loop. */
public record Markets(MarketHub hub, Executor loop) {
    /** Queries a market. Fails with MARKET_DATA_UNAVAILABLE if its book has not been received yet. */
    public <T> CompletableFuture<T> query(final InstrumentInfo instrument, final Function<LiveMarket, T> query) {
        return CompletableFuture.supplyAsync(() -> query.apply(hub.require(instrument)), loop);
    }

    /** Queries several markets, omitting those that lack the data. Fails with MARKET_DATA_UNAVAILABLE if all do. */
    public <T> CompletableFuture<List<T>> queryAll(
            final List<InstrumentInfo> instruments,
            final Predicate<LiveMarket> hasData,
            final BiFunction<InstrumentInfo, LiveMarket, T> query) {
        return CompletableFuture.supplyAsync(
                () -> {
                    final List<T> responses = new ArrayList<>();
                    for (final InstrumentInfo instrument : instruments) {
                        final LiveMarket market = hub.market(instrument.instrumentId());
                        if (hasData.test(market)) {
                            responses.add(query.apply(instrument, market));
                        }
                    }
                    if (responses.isEmpty() && !instruments.isEmpty()) {
                        hub.require(instruments.get(0), hasData);
                    }
                    return responses;
                },
                loop);
    }
}
