package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.market.MarketJson;
import io.unidatum.exchange.gateway.core.market.MarketResponses;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.sbe.common.Side;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The code that the routes for CoinGecko and CoinMarketCap share. Their formats cannot mark data as stale, so stale
 * data is refused. Thread safe.
 */
record ListingSiteData(Core core) {
    /** A market and its ticker in the exchange's own format. */
    record Ticker(InstrumentInfo market, JsonNode json) {
        /** Returns a field of the ticker; null for a price that does not exist, because a site would show 0 as one. */
        String decimal(final String field) {
            return json.get(field).textValue();
        }
    }

    /** Returns a name such as {@code BTC_USD}, which is unambiguous because no asset's name has an underscore. */
    static String pair(final InstrumentInfo market) {
        return market.base() + "_" + market.quote();
    }

    /** Returns the markets that have opened and are not delisted. */
    List<InstrumentInfo> markets() {
        if (!core.readModel().hasCaughtUp()) {
            throw ApiError.unavailable("STARTING", "the gateway does not know all markets yet: try again in a moment");
        }
        return core.instruments().all().stream()
                .filter(InstrumentInfo::isListed)
                .toList();
    }

    /** Returns the market if it is one of {@link #markets()}. */
    static InstrumentInfo requireListed(final InstrumentInfo market) {
        if (!market.isListed()) {
            throw ApiError.notFound("UNKNOWN_SYMBOL", pair(market) + " is not listed");
        }
        return market;
    }

    /** Responds with the tickers of all {@link #markets()}. A site would take a missing market for a delisted one. */
    CompletableFuture<Reply> tickers(final Function<List<Ticker>, JsonNode> toJson) {
        core.markets().hub().requireTickers();
        final List<InstrumentInfo> markets = markets();
        return query(true, responses -> markets.stream().map(responses::summary).toList())
                .thenApply(found -> Reply.ok(LazyJson.of(
                        found.size(),
                        () -> toJson.apply(found.stream()
                                .map(market -> new Ticker(market.instrument(), MarketJson.ticker(market)))
                                .toList()))));
    }

    /** Returns the levels per side for the parameter {@code depth}, which counts both sides; 0 asks for all. */
    static int levelsPerSide(final ApiRequest request) {
        final long depth = request.number("depth", 0, 0, Long.MAX_VALUE);
        return (int) (depth == 0 ? MarketHub.MAX_LEVELS : Math.min(depth - depth / 2, MarketHub.MAX_LEVELS));
    }

    /** Returns a book with the fields {@code timestamp}, {@code bids} and {@code asks}. */
    CompletableFuture<ObjectNode> book(final InstrumentInfo market, final int levelsPerSide) {
        return query(false, responses -> responses.book(market, levelsPerSide)).thenApply(book -> {
            final Instant updated =
                    book.hasNonNull("time") ? Instant.parse(book.get("time").textValue()) : Instant.now();
            return Json.object().put("timestamp", updated.toEpochMilli()).setAll(book.retain("bids", "asks"));
        });
    }

    /** Returns up to {@link MarketHub#MAX_TRADES} of the latest trades from memory, newest first. */
    CompletableFuture<List<FeedMessage.Trade>> latestTrades(final InstrumentInfo market) {
        return core.history().completeLatest(market, MarketHub.MAX_TRADES).thenCompose(isComplete -> core.markets()
                .query(market, live -> {
                    requireCurrent(false);
                    final List<FeedMessage.Trade> trades = new ArrayList<>(live.latestTrades(MarketHub.MAX_TRADES));
                    Collections.reverse(trades);
                    return trades;
                }));
    }

    /** Renders a trade. The sites differ only in the names of two fields. */
    static ObjectNode trade(final FeedMessage.Trade trade, final String valueField, final String timeField) {
        return Json.object()
                .put("trade_id", trade.tradeId())
                .put("price", Amounts.text(trade.price()))
                .put("base_volume", Amounts.text(trade.quantity()))
                .put(valueField, Amounts.value(trade.quantity(), trade.price()))
                .put(timeField, TimeUnit.NANOSECONDS.toMillis(trade.timeNs()))
                .put("type", type(trade));
    }

    /** Returns {@code buy} if the trade removed an ask from the book, and {@code sell} if it removed a bid. */
    static String type(final FeedMessage.Trade trade) {
        return trade.takerSide() == Side.BUY ? "buy" : "sell";
    }

    private <T> CompletableFuture<T> query(final boolean withTickers, final Function<MarketResponses, T> query) {
        return CompletableFuture.supplyAsync(
                () -> {
                    requireCurrent(withTickers);
                    return query.apply(new MarketResponses(core.markets().hub()));
                },
                core.markets().loop());
    }

    private void requireCurrent(final boolean withTickers) {
        if (core.markets().hub().isStale(withTickers)) {
            throw ApiError.unavailable(
                    "MARKET_DATA_UNAVAILABLE", "the market data is out of date: try again in a moment");
        }
    }
}
