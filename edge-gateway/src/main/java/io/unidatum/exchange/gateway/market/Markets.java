package io.unidatum.exchange.gateway.market;

import io.unidatum.exchange.gateway.view.Instrument;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Gives any thread access to the market hub by running queries on its event loop. */
public record Markets(MarketHub hub, Executor loop) {
    /** Queries a market. Fails with 503 if its book has not been received yet. */
    public <T> CompletableFuture<T> ask(final Instrument instrument, final Function<Market, T> question) {
        return CompletableFuture.supplyAsync(() -> question.apply(hub.require(instrument)), loop);
    }

    /** Queries several markets, omitting those without a book. Fails with 503 if none has one. */
    public <T> CompletableFuture<List<T>> askAll(
            final List<Instrument> instruments, final BiFunction<Instrument, Market, T> question) {
        return CompletableFuture.supplyAsync(
                () -> {
                    final List<T> answers = new ArrayList<>();
                    for (final Instrument instrument : instruments) {
                        final Market market = hub.market(instrument.instrumentId());
                        if (market.book().isKnown()) {
                            answers.add(question.apply(instrument, market));
                        }
                    }
                    if (answers.isEmpty() && !instruments.isEmpty()) {
                        hub.require(instruments.get(0));
                    }
                    return answers;
                },
                loop);
    }
}
