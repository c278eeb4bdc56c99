package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.FeeFacts;
import io.unidatum.exchange.gateway.core.account.FundFacts;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.ledger.KnownNetworks;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.vertx.core.http.HttpMethod;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Public market data in the format that CoinMarketCap specifies for spot exchanges. Thread safe. */
final class CoinMarketCapEndpoints {
    static final String BASE = "/api/v1/coinmarketcap/";

    private static final int PERCENT_DECIMALS = 4;

    private final Core core;
    private final KnownNetworks networks;
    private final ListingSiteData data;

    CoinMarketCapEndpoints(final Core core, final KnownNetworks networks) {
        this.core = core;
        this.networks = networks;
        this.data = new ListingSiteData(core);
    }

    List<Route> routes() {
        return List.of(
                new Route(HttpMethod.GET, BASE + "summary", this::summary),
                new Route(HttpMethod.GET, BASE + "assets", this::assets),
                new Route(HttpMethod.GET, BASE + "ticker", this::ticker),
                new Route(HttpMethod.GET, BASE + "orderbook/:symbol", this::orderBook, "depth", "level"),
                new Route(HttpMethod.GET, BASE + "trades/:symbol", this::trades));
    }

    private CompletableFuture<Reply> summary(final ApiRequest request) {
        return data.tickers(tickers -> Json.array(tickers, CoinMarketCapEndpoints::summaryOf));
    }

    private static ObjectNode summaryOf(final ListingSiteData.Ticker ticker) {
        return Json.object()
                .put("trading_pairs", ListingSiteData.pair(ticker.market()))
                .put("base_currency", ticker.market().base())
                .put("quote_currency", ticker.market().quote())
                .put("last_price", ticker.decimal("last_price"))
                .put("lowest_ask", ticker.decimal("ask"))
                .put("highest_bid", ticker.decimal("bid"))
                .put("base_volume", ticker.decimal("volume_24h"))
                .put("quote_volume", ticker.decimal("quote_volume_24h"))
                .put("price_change_percent_24h", changeInPercent(ticker))
                .put("highest_price_24h", ticker.decimal("high_24h"))
                .put("lowest_price_24h", ticker.decimal("low_24h"));
    }

    private static String changeInPercent(final ListingSiteData.Ticker ticker) {
        final String open = ticker.decimal("open_24h");
        if (open == null) {
            return "0";
        }
        return new BigDecimal(ticker.decimal("change_24h"))
                .movePointRight(2)
                .divide(new BigDecimal(open), PERCENT_DECIMALS, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }

    /** Describes the assets of the listed markets, with the fees of a new customer. */
    private CompletableFuture<Reply> assets(final ApiRequest request) {
        final Set<String> traded = data.markets().stream()
                .flatMap(market -> Stream.of(market.base(), market.quote()))
                .collect(Collectors.toSet());
        final CompletableFuture<JsonNode> fees = core.readModel()
                .query(0, 0, core.readWait(), FeeFacts::schedule)
                .thenApply(schedule -> schedule.at("/tiers/0"));
        return networks.get()
                .thenCompose(known -> FundFacts.assets(core.readModel(), 0, core.readWait(), known))
                .thenCombine(fees, (assets, rates) -> {
                    final ObjectNode json = Json.object();
                    for (final JsonNode asset : assets) {
                        if (traded.contains(asset.get("asset").textValue())) {
                            json.set(asset.get("asset").textValue(), asset(asset, rates));
                        }
                    }
                    return Reply.ok(json);
                });
    }

    private static ObjectNode asset(final JsonNode asset, final JsonNode rates) {
        final JsonNode withdrawals = asset.get("withdrawals");
        final ObjectNode json = Json.object()
                .put("name", fullName(asset))
                .put("can_withdraw", withdrawals.get("enabled").booleanValue());
        // The gateway cannot know whether the operator credits an asset that is on no network.
        if (!asset.get("networks").isEmpty()) {
            json.set("can_deposit", asset.get("deposit_addresses"));
        }
        if (withdrawals.hasNonNull("minimum")) {
            json.set("min_withdraw", withdrawals.get("minimum"));
        }
        if (withdrawals.hasNonNull("daily_limit")) {
            json.set("max_withdraw", withdrawals.get("daily_limit"));
        }
        return json.put("maker_fee", rates.get("maker_rate").textValue())
                .put("taker_fee", rates.get("taker_rate").textValue());
    }

    /**
     * Adds the number of coins in a listed unit, because a site would otherwise show the unit's price as one coin's.
     */
    private static String fullName(final JsonNode asset) {
        final String name = asset.get("name").textValue();
        final long scale = asset.get("scale").longValue();
        return scale == 1 ? name : String.format(Locale.ROOT, "%s (%,d coins)", name, scale);
    }

    private CompletableFuture<Reply> ticker(final ApiRequest request) {
        return data.tickers(tickers -> {
            final ObjectNode json = Json.object();
            for (final ListingSiteData.Ticker ticker : tickers) {
                json.putObject(ListingSiteData.pair(ticker.market()))
                        .put("last_price", ticker.decimal("last_price"))
                        .put("base_volume", ticker.decimal("volume_24h"))
                        .put("quote_volume", ticker.decimal("quote_volume_24h"))
                        .put("isFrozen", ticker.market().status() == InstrumentStatus.OPEN ? 0 : 1);
            }
            return json;
        });
    }

    /** Level 1 is the best bid and ask. Level 3 gets the price levels of level 2, which is all that the site needs. */
    private CompletableFuture<Reply> orderBook(final ApiRequest request) {
        final InstrumentInfo market = market(request);
        final int levels = ListingSiteData.levelsPerSide(request);
        return data.book(market, request.number("level", 2, 1, 3) == 1 ? 1 : levels)
                .thenApply(Reply::ok);
    }

    private CompletableFuture<Reply> trades(final ApiRequest request) {
        final long sinceNs = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - TimeUnit.DAYS.toNanos(1);
        return data.latestTrades(market(request)).thenApply(trades -> {
            final List<FeedMessage.Trade> recent =
                    trades.stream().filter(trade -> trade.timeNs() >= sinceNs).toList();
            return Reply.ok(LazyJson.array(recent, trade -> ListingSiteData.trade(trade, "quote_volume", "timestamp")));
        });
    }

    private InstrumentInfo market(final ApiRequest request) {
        return ListingSiteData.requireListed(request.marketInPath(core.instruments()));
    }
}
