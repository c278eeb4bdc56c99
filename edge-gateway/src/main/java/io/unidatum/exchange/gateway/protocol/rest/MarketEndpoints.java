package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.MarketJson;
import io.unidatum.exchange.gateway.core.market.MarketResponses;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.Span;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Public REST endpoints for market data. Thread safe, because books are queried on the hub's event loop. */
record MarketEndpoints(Core core) {
    private static final int DEFAULT_DEPTH = 20;
    private static final int MAX_DEPTH = 1000;
    private static final int DEFAULT_TRADES = 50;
    private static final int MAX_TRADES = 500;
    private static final int DEFAULT_PAST_TRADES = 100;

    CompletableFuture<Reply> symbols(final ApiRequest request) {
        final List<InstrumentInfo> markets = request.flag("delisted")
                ? core.instruments().withDelisted()
                : core.instruments().all();
        final ObjectNode json = Json.object().set("symbols", LazyJson.array(markets, InstrumentInfo::toJson));
        return CompletableFuture.completedFuture(Reply.ok(json));
    }

    CompletableFuture<Reply> orderBook(final ApiRequest request) {
        final InstrumentInfo instrument = request.marketInPath(core.instruments());
        final int depth = (int) request.number("depth", DEFAULT_DEPTH, 1, MAX_DEPTH);
        return query(responses -> responses.book(instrument, depth));
    }

    /** Serves recent trades from memory, and older ones from the history. */
    CompletableFuture<Reply> trades(final ApiRequest request) {
        final InstrumentInfo instrument = request.marketInPath(core.instruments());
        if (SpanParameters.isGiven(request) || request.number("limit", 0, 1, TradingHistory.MAX_ROWS) > MAX_TRADES) {
            final Span span = SpanParameters.of(request, DEFAULT_PAST_TRADES, TradingHistory.MAX_ROWS);
            return core.history()
                    .trades(instrument, span)
                    .thenApply(page -> SpanParameters.reply(
                            Json.object().put("symbol", instrument.symbol()),
                            "trades",
                            span,
                            page,
                            FeedMessage.Trade::tradeId,
                            MarketJson::trade));
        }
        final int limit = (int) request.number("limit", DEFAULT_TRADES, 1, MAX_TRADES);
        return core.history()
                .completeLatest(instrument, limit)
                .thenCompose(complete -> query(responses -> {
                    final ObjectNode json = responses.trades(instrument, limit);
                    return complete
                            ? json
                            : json.put("warning", "older trades may be missing, because PostgreSQL did not answer");
                }));
    }

    CompletableFuture<Reply> ticker(final ApiRequest request) {
        final InstrumentInfo instrument = request.marketInPath(core.instruments());
        return query(responses -> responses.ticker(instrument));
    }

    /** Returns the 24-hour tickers of all markets. */
    CompletableFuture<Reply> tickers(final ApiRequest request) {
        return query(responses -> Json.object()
                .set("tickers", responses.tickers(core.instruments().all())));
    }

    CompletableFuture<Reply> bestPrices(final ApiRequest request) {
        final List<InstrumentInfo> requested = core.instruments().oneOrAll(request.query("symbol"));
        return query(responses -> Json.object().set("best_prices", responses.bestPrices(requested)));
    }

    CompletableFuture<Reply> auction(final ApiRequest request) {
        final InstrumentInfo instrument = request.marketInPath(core.instruments());
        return query(responses -> responses.auction(instrument));
    }

    private CompletableFuture<Reply> query(final Function<MarketResponses, JsonNode> query) {
        return CompletableFuture.supplyAsync(
                () -> Reply.ok(query.apply(new MarketResponses(core.markets().hub()))),
                core.markets().loop());
    }
}
