package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.AggregateReader;
import io.unidatum.exchange.gateway.core.history.CandleInterval;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.Span;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Spot API queries for trades and candles. Thread safe. */
final class MarketHistory {
    private final Core core;
    private final AggregateReader aggregates;

    MarketHistory(final Core core) {
        this.core = core;
        this.aggregates = new AggregateReader(core.history(), core.markets());
    }

    /** Returns the latest trades, from the feed if it has enough and otherwise from the database. */
    CompletableFuture<JsonNode> trades(final Request request) {
        final InstrumentInfo instrument = request.parameters().market(core.instruments());
        final int limit = request.parameters().limit(500, TradingHistory.MAX_ROWS);
        request.parameters().rejectUnknown();
        return latest(instrument, limit).thenApply(trades -> LazyJson.array(trades, TradeJson::trade));
    }

    CompletableFuture<JsonNode> olderTrades(final Request request) {
        final InstrumentInfo instrument = request.parameters().market(core.instruments());
        final int limit = request.parameters().limit(500, TradingHistory.MAX_ROWS);
        final long fromId = request.parameters().number("fromId", -1, 0);
        request.parameters().rejectUnknown();
        return (fromId < 0
                        ? latest(instrument, limit)
                        : read(instrument, Span.newest(limit).startingAt(fromId)))
                .thenApply(trades -> LazyJson.array(trades, TradeJson::trade));
    }

    CompletableFuture<JsonNode> aggregates(final Request request) {
        final Parameters parameters = request.parameters();
        final InstrumentInfo instrument = parameters.market(core.instruments());
        final int limit = parameters.limit(500, TradingHistory.MAX_ROWS);
        final Span span = span(parameters, "fromId", limit);
        parameters.rejectUnknown();
        final var found = span.equals(Span.newest(limit))
                ? aggregates.latest(instrument, limit)
                : aggregates.read(instrument, span);
        return found.thenApply(trades -> LazyJson.array(trades, TradeJson::aggregate));
    }

    CompletableFuture<JsonNode> candles(final Request request) {
        final Parameters parameters = request.parameters();
        final InstrumentInfo instrument = parameters.market(core.instruments());
        final CandleInterval interval = CandleInterval.require(parameters.required("interval"));
        final int limit = parameters.limit(500, TradingHistory.MAX_ROWS);
        final long fromMs = parameters.time("startTime");
        final long toMs = parameters.time("endTime");
        final String zone = parameters.text("timeZone");
        parameters.rejectUnknown();
        if (zone != null && !zone.matches("[+-]?0{1,2}(:00)?")) {
            throw ApiError.unsupported("candles are in UTC: leave out timeZone");
        }
        return core.history()
                .candles(
                        instrument,
                        interval,
                        fromMs < 0 ? TradingHistory.LATEST : ns(fromMs),
                        toMs < 0 ? Long.MAX_VALUE : ns(toMs + 1),
                        limit)
                .thenApply(candles -> LazyJson.array(candles, TradeJson::candle));
    }

    CompletableFuture<JsonNode> averagePrice(final Request request) {
        final InstrumentInfo instrument = request.parameters().market(core.instruments());
        request.parameters().rejectUnknown();
        return core.history().averagePrice(instrument).thenApply(price -> Json.object()
                .put("mins", TradingHistory.AVERAGED_MINUTES)
                .put("price", Decimals.text(price))
                .set("closeTime", Timestamp.now()));
    }

    /** Returns the latest trades, oldest first. */
    private CompletableFuture<List<FeedMessage.Trade>> latest(final InstrumentInfo instrument, final int limit) {
        return core.markets()
                .query(instrument, market -> market.latestTrades(limit))
                .thenCompose(fromFeed -> fromFeed.size() == limit
                        ? CompletableFuture.completedFuture(fromFeed)
                        : read(instrument, Span.newest(limit)));
    }

    /** Returns the trades in a span, oldest first regardless of the span's direction. */
    private CompletableFuture<List<FeedMessage.Trade>> read(final InstrumentInfo instrument, final Span span) {
        return core.history().trades(instrument, span).thenApply(page -> {
            final List<FeedMessage.Trade> trades = new ArrayList<>(page.rowsUnlessArchived(span));
            if (!span.oldestFirst()) {
                Collections.reverse(trades);
            }
            return trades;
        });
    }

    /**
     * Consumes the first id, startTime and endTime. With a lower bound, the span selects the oldest rows; otherwise the
     * newest.
     */
    static Span span(final Parameters parameters, final String idName, final int limit) {
        final long fromId = parameters.number(idName, -1, 0);
        final long fromMs = parameters.time("startTime");
        final long toMs = parameters.time("endTime");
        Span span = Span.newest(limit);
        if (fromMs >= 0 || toMs >= 0) {
            span = span.during(ns(Math.max(0, fromMs)), toMs < 0 ? Long.MAX_VALUE : ns(toMs + 1));
        }
        if (fromId >= 0) {
            return span.startingAt(fromId);
        }
        return fromMs >= 0 ? span.fromTheOldest() : span;
    }

    private static long ns(final long ms) {
        return TimeUnit.MILLISECONDS.toNanos(ms);
    }
}
