package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.Span;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Public market data in the format that CoinGecko specifies for spot exchanges. Thread safe. */
final class CoinGeckoEndpoints {
    static final String BASE = "/api/v1/coingecko/";

    private static final String TICKER_ID = "ticker_id";

    /** Smaller timestamps are seconds. As milliseconds, this one is in 1973; as seconds, in the year 5138. */
    private static final long FIRST_MILLISECONDS = 100_000_000_000L;

    private final Core core;
    private final ListingSiteData data;

    CoinGeckoEndpoints(final Core core) {
        this.core = core;
        this.data = new ListingSiteData(core);
    }

    List<Route> routes() {
        return List.of(
                new Route(HttpMethod.GET, BASE + "pairs", this::pairs),
                new Route(HttpMethod.GET, BASE + "tickers", this::tickers),
                new Route(HttpMethod.GET, BASE + "orderbook", this::orderBook, TICKER_ID, "depth"),
                new Route(
                        HttpMethod.GET,
                        BASE + "historical_trades",
                        this::trades,
                        TICKER_ID,
                        "type",
                        "limit",
                        "start_time",
                        "end_time"));
    }

    private CompletableFuture<Reply> pairs(final ApiRequest request) {
        return CompletableFuture.completedFuture(Reply.ok(LazyJson.array(
                data.markets(),
                market -> named(market).put("base", market.base()).put("target", market.quote()))));
    }

    private CompletableFuture<Reply> tickers(final ApiRequest request) {
        return data.tickers(tickers -> Json.array(tickers, CoinGeckoEndpoints::ticker));
    }

    private static ObjectNode ticker(final ListingSiteData.Ticker ticker) {
        return named(ticker.market())
                .put("base_currency", ticker.market().base())
                .put("target_currency", ticker.market().quote())
                .put("last_price", ticker.decimal("last_price"))
                .put("base_volume", ticker.decimal("volume_24h"))
                .put("target_volume", ticker.decimal("quote_volume_24h"))
                .put("bid", ticker.decimal("bid"))
                .put("ask", ticker.decimal("ask"))
                .put("high", ticker.decimal("high_24h"))
                .put("low", ticker.decimal("low_24h"));
    }

    private CompletableFuture<Reply> orderBook(final ApiRequest request) {
        final InstrumentInfo market = market(request);
        return data.book(market, ListingSiteData.levelsPerSide(request))
                .thenApply(book -> Reply.ok(named(market).setAll(book)));
    }

    private CompletableFuture<Reply> trades(final ApiRequest request) {
        final InstrumentInfo market = market(request);
        final List<String> types = types(request.query("type"));
        final long limit = request.number("limit", 0, 0, Long.MAX_VALUE);
        return candidates(market, request).thenApply(trades -> {
            final List<FeedMessage.Trade> wanted = trades.stream()
                    .filter(trade -> types.contains(ListingSiteData.type(trade)))
                    .limit(limit == 0 ? Long.MAX_VALUE : limit)
                    .toList();
            return Reply.ok(LazyJson.of(wanted.size(), () -> byType(types, wanted)));
        });
    }

    private static ObjectNode byType(final List<String> types, final List<FeedMessage.Trade> trades) {
        final ObjectNode json = Json.object();
        types.forEach(json::putArray);
        trades.forEach(trade -> json.withArrayProperty(ListingSiteData.type(trade))
                .add(ListingSiteData.trade(trade, "target_volume", "trade_timestamp")));
        return json;
    }

    /** Returns the newest trades of the requested period, whose end includes its whole second or millisecond. */
    private CompletableFuture<List<FeedMessage.Trade>> candidates(
            final InstrumentInfo market, final ApiRequest request) {
        final long start = request.number("start_time", 0, 0, Long.MAX_VALUE);
        final long end = request.number("end_time", 0, 0, Long.MAX_VALUE - 1);
        if (start == 0 && end == 0) {
            return data.latestTrades(market);
        }
        final long fromNs = unitOf(start).toNanos(start);
        final long beforeNs = end == 0 ? Long.MAX_VALUE : unitOf(end).toNanos(end + 1);
        if (fromNs >= beforeNs) {
            throw ApiError.badRequest("INVALID_PARAMETER", "start_time must be a Unix time that is not after end_time");
        }
        final Span span = Span.newest(TradingHistory.MAX_ROWS).during(fromNs, beforeNs);
        return core.history().trades(market, span).thenApply(page -> page.rowsUnlessArchived(span));
    }

    /** The specification names no unit, and its implementations use both. */
    private static TimeUnit unitOf(final long timestamp) {
        return timestamp < FIRST_MILLISECONDS ? TimeUnit.SECONDS : TimeUnit.MILLISECONDS;
    }

    private static List<String> types(final String requested) {
        final List<String> both = List.of("buy", "sell");
        if (requested == null) {
            return both;
        }
        final String type = requested.toLowerCase(Locale.ROOT);
        if (!both.contains(type)) {
            throw ApiError.badRequest("INVALID_PARAMETER", "type must be buy or sell");
        }
        return List.of(type);
    }

    private InstrumentInfo market(final ApiRequest request) {
        final String pair = request.query(TICKER_ID);
        if (pair == null) {
            throw ApiError.badRequest("MISSING_FIELD", "name the market: ?ticker_id=BTC_USD");
        }
        return ListingSiteData.requireListed(core.instruments().require(pair));
    }

    private static ObjectNode named(final InstrumentInfo market) {
        return Json.object().put(TICKER_ID, ListingSiteData.pair(market));
    }
}
