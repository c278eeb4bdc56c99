package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.market.MarketSummary;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/** Spot API queries for books and tickers. Thread safe. */
record LiveMarketData(Core core) {
    private static final int DEFAULT_DEPTH = 100;
    private static final int MAX_DEPTH = 5_000;

    CompletableFuture<JsonNode> depth(final Request request) {
        final InstrumentInfo instrument = request.parameters().market(core.instruments());
        final int depth = request.parameters().limit(DEFAULT_DEPTH, MAX_DEPTH);
        final StatusFilter status = StatusFilter.of(request.parameters());
        request.parameters().rejectUnknown();
        status.require(instrument);
        return core.markets().query(instrument, market -> SpotMarketJson.depth(market, depth));
    }

    CompletableFuture<JsonNode> day(final Request request) {
        core.markets().hub().requireTickers();
        final String type = request.parameters().word("type");
        if (type != null && !type.equals("FULL") && !type.equals("MINI")) {
            throw ApiError.badRequest("INVALID_PARAMETER", "type must be FULL or MINI");
        }
        return each(request, LiveMarket::hasTicker, market -> SpotMarketJson.day(market, !"MINI".equals(type)));
    }

    CompletableFuture<JsonNode> price(final Request request) {
        core.markets().hub().requireTickers();
        return each(request, LiveMarket::hasTicker, SpotMarketJson::price);
    }

    CompletableFuture<JsonNode> best(final Request request) {
        return each(request, LiveMarket::isKnown, SpotMarketJson::best);
    }

    /** Returns a single object for {@code symbol}, and otherwise an array for {@code symbols} or for all markets. */
    private CompletableFuture<JsonNode> each(
            final Request request,
            final Predicate<LiveMarket> hasData,
            final Function<MarketSummary, ObjectNode> toJson) {
        final boolean isOne = request.parameters().has("symbol");
        final List<InstrumentInfo> named = request.parameters().markets(core.instruments());
        final StatusFilter status = StatusFilter.of(request.parameters());
        request.parameters().rejectUnknown();
        if (isOne) {
            status.require(named.get(0));
        }
        final List<InstrumentInfo> candidates =
                named == null ? core.instruments().all() : named;
        return core.markets()
                .summaries(candidates.stream().filter(status::matches).toList(), hasData)
                .thenApply(markets -> isOne ? toJson.apply(markets.get(0)) : LazyJson.array(markets, toJson));
    }
}
