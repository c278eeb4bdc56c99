package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.orders.OrderRateLimit;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The markets and their rules, and the exchange's time. Thread safe. */
public record Rules(Core core) {
    /** A symbol has several filters. */
    private static final int ROWS_PER_SYMBOL = 8;

    private static final int DECIMALS = 8;

    /**
     * The exchange does not assign weights to requests. This limit is advertised only because some clients use it to
     * throttle themselves.
     */
    private static final ObjectNode WEIGHT_LIMIT = Json.object()
            .put("rateLimitType", "REQUEST_WEIGHT")
            .put("interval", "MINUTE")
            .put("intervalNum", 1)
            .put("limit", 1_000_000);

    /** The advertised maximum, 9,000,000,000. The exchange supports larger values, but some clients do not. */
    private static final long MAX_AMOUNT = 900_000_000_000_000_000L;

    CompletableFuture<JsonNode> ping(final Request request) {
        request.parameters().rejectUnknown();
        return CompletableFuture.completedFuture(Json.object());
    }

    CompletableFuture<JsonNode> time(final Request request) {
        request.parameters().rejectUnknown();
        return CompletableFuture.completedFuture(Json.object().set("serverTime", Timestamp.now()));
    }

    CompletableFuture<JsonNode> exchangeInfo(final Request request) {
        final Parameters parameters = request.parameters();
        final List<InstrumentInfo> named = parameters.markets(core.instruments());
        final List<String> permissions = parameters.list("permissions");
        final boolean withPermissions = parameters.flag("showPermissionSets", true);
        final StatusFilter status = StatusFilter.of(parameters);
        parameters.rejectUnknown();
        if (named != null && (permissions != null || status.isSet())) {
            throw ApiError.badRequest("BAD_COMBINATION", "give either symbols, or permissions and symbolStatus");
        }
        final ObjectNode json = Json.object().put("timezone", "UTC").set("serverTime", Timestamp.now());
        json.putArray("rateLimits")
                .add(WEIGHT_LIMIT.deepCopy())
                .add(orderLimit(core.rateLimit().accountLimit()));
        json.putArray("exchangeFilters");
        // Clients learn from this list whose trades they can ask for, so it keeps the delisted markets.
        final List<InstrumentInfo> candidates =
                named == null ? core.instruments().withDelisted() : named;
        final boolean wantsSpot = permissions == null || permissions.stream().anyMatch("SPOT"::equalsIgnoreCase);
        final List<InstrumentInfo> markets =
                wantsSpot ? candidates.stream().filter(status::matches).toList() : List.of();
        json.set(
                "symbols",
                LazyJson.array(markets, market -> ROWS_PER_SYMBOL, market -> symbol(market, withPermissions)));
        return CompletableFuture.completedFuture(json);
    }

    /** Renders an account's usage of the order rate limit at this gateway. */
    public static ObjectNode ordersSent(final Core core, final long account) {
        final OrderRateLimit.Quota left = core.rateLimit().left(account);
        return orderLimit(left.limit()).put("count", left.used());
    }

    private static ObjectNode orderLimit(final int ordersPerSecond) {
        return Json.object()
                .put("rateLimitType", "ORDERS")
                .put("interval", "SECOND")
                .put("intervalNum", 1)
                .put("limit", ordersPerSecond);
    }

    private static ObjectNode symbol(final InstrumentInfo instrument, final boolean withPermissions) {
        final ObjectNode json = Json.object()
                .put("symbol", instrument.compactSymbol())
                .put("status", SpotEnums.status(instrument))
                .put("baseAsset", instrument.base())
                .put("baseAssetPrecision", DECIMALS)
                .put("quoteAsset", instrument.quote())
                .put("quotePrecision", DECIMALS)
                .put("quoteAssetPrecision", DECIMALS)
                .put("baseCommissionPrecision", DECIMALS)
                .put("quoteCommissionPrecision", DECIMALS);
        final ArrayNode types = json.putArray("orderTypes");
        OrderTypes.ALL.stream()
                .map(type -> SpotEnums.of(type, false))
                .distinct()
                .forEach(types::add);
        types.add(SpotEnums.of(OrderType.LIMIT, true));
        json.put("icebergAllowed", true)
                .put("ocoAllowed", true)
                .put("otoAllowed", true)
                .put("opoAllowed", false)
                .put("quoteOrderQtyMarketAllowed", true)
                .put("allowTrailingStop", true)
                .put("cancelReplaceAllowed", true)
                .put("amendAllowed", true)
                .put("pegInstructionsAllowed", false)
                .put("isSpotTradingAllowed", true)
                .put("isMarginTradingAllowed", false);
        json.set("filters", filters(instrument));
        json.putArray("permissions");
        final ArrayNode sets = json.putArray("permissionSets");
        if (withPermissions) {
            sets.addArray().add("SPOT");
        }
        json.put("defaultSelfTradePreventionMode", SpotEnums.of(SelfTradePrevention.CANCEL_NEWEST));
        final ArrayNode modes = json.putArray("allowedSelfTradePreventionModes");
        for (final SelfTradePrevention mode : SelfTradePrevention.values()) {
            if (mode != SelfTradePrevention.NULL_VAL) {
                modes.add(SpotEnums.of(mode));
            }
        }
        return json;
    }

    private static ArrayNode filters(final InstrumentInfo instrument) {
        final ArrayNode filters = Json.array();
        final String tick = Decimals.text(instrument.tickSize());
        filters.addObject()
                .put("filterType", "PRICE_FILTER")
                .put("minPrice", tick)
                .put("maxPrice", Decimals.text(MAX_AMOUNT / instrument.tickSize() * instrument.tickSize()))
                .put("tickSize", tick);
        final String lot = Decimals.text(instrument.lotSize());
        for (final String name : List.of("LOT_SIZE", "MARKET_LOT_SIZE")) {
            filters.addObject()
                    .put("filterType", name)
                    .put("minQty", lot)
                    .put("maxQty", Decimals.text(instrument.maxOrderQuantity()))
                    .put("stepSize", lot);
        }
        filters.addObject()
                .put("filterType", "NOTIONAL")
                .put("minNotional", Decimals.text(instrument.minNotional()))
                .put("applyMinToMarket", true)
                .put("maxNotional", Decimals.text(MAX_AMOUNT))
                .put("applyMaxToMarket", false)
                .put("avgPriceMins", 0);
        return filters;
    }
}
