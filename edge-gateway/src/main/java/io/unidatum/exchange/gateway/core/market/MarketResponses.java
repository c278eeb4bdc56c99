package io.unidatum.exchange.gateway.core.market;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/** Builds the REST responses for market data, with lazy large parts. Confined to the hub's event loop. */
public final class MarketResponses {
    private final MarketHub hub;

    public MarketResponses(final MarketHub hub) {
        this.hub = hub;
    }

    /** Renders a book up to the given depth. */
    public ObjectNode book(final InstrumentInfo instrument, final int depth) {
        final LiveMarket market = hub.require(instrument);
        final ObjectNode json = MarketJson.book(market.top(depth), Json.object());
        json.put("sequence", market.book().sequence());
        return mark(json, false);
    }

    /** Renders the latest trades, newest first. */
    public ObjectNode trades(final InstrumentInfo instrument, final int limit) {
        final LiveMarket market = hub.require(instrument);
        final ObjectNode json = Json.object().put("symbol", market.symbol());
        final List<FeedMessage.Trade> trades = new ArrayList<>(market.latestTrades(limit));
        Collections.reverse(trades);
        json.set("trades", LazyJson.array(trades, MarketJson::trade));
        json.put("sequence", market.book().sequence());
        return mark(json, false);
    }

    /** Renders the 24-hour ticker. */
    public ObjectNode ticker(final InstrumentInfo instrument) {
        return mark(MarketJson.ticker(summary(instrument)), true);
    }

    /** Copies a market's ticker and best prices. Fails with MARKET_DATA_UNAVAILABLE if it has no ticker. */
    public MarketSummary summary(final InstrumentInfo instrument) {
        hub.requireTickers();
        return MarketSummary.of(instrument, hub.require(instrument, LiveMarket::hasTicker));
    }

    /** Renders the tickers of several markets, as far as they {@linkplain MarketHub#having have data}. */
    public JsonNode tickers(final List<InstrumentInfo> instruments) {
        hub.requireTickers();
        return each(hub.having(instruments, LiveMarket::hasTicker), MarketJson::ticker, true);
    }

    /** Renders the best bid and ask of several markets, as far as they {@linkplain MarketHub#having have data}. */
    public JsonNode bestPrices(final List<InstrumentInfo> instruments) {
        return each(hub.having(instruments, LiveMarket::isKnown), MarketJson::bestPrices, false);
    }

    private JsonNode each(
            final List<MarketSummary> markets,
            final Function<MarketSummary, ObjectNode> toJson,
            final boolean isTicker) {
        final boolean isStale = hub.isStale(isTicker);
        return LazyJson.array(markets, isStale ? toJson.andThen(json -> json.put("stale", true)) : toJson);
    }

    /** Renders the indicative auction result. Price and volume are null outside an auction. */
    public ObjectNode auction(final InstrumentInfo instrument) {
        final LiveMarket market = hub.require(instrument);
        final ObjectNode json = Json.object().put("symbol", market.symbol());
        json.put("status", InstrumentInfo.name(market.book().status()));
        json.put("until", instrument.statusUntilNs() == 0 ? null : Times.text(instrument.statusUntilNs()));
        if (market.book().status() == InstrumentStatus.AUCTION) {
            MarketJson.auction(
                    IndicativeAuction.of(
                            market.book().bids().top(MarketHub.MAX_LEVELS),
                            market.book().asks().top(MarketHub.MAX_LEVELS),
                            market.lastPrice()),
                    json);
        } else {
            json.putNull("indicative_price").putNull("indicative_volume").putNull("surplus");
        }
        json.put("time", MarketJson.time(market.book().timeNs()));
        json.put("sequence", market.book().sequence());
        return mark(json, false);
    }

    private ObjectNode mark(final ObjectNode json, final boolean isTicker) {
        if (hub.isStale(isTicker)) {
            json.put("stale", true);
        }
        return json;
    }
}
