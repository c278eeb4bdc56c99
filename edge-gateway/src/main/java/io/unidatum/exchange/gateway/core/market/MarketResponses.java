package io.unidatum.exchange.gateway.core.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Builds the REST responses for market data. Confined to the hub's event loop. */
public final class MarketResponses {
    private final MarketHub hub;

    public MarketResponses(final MarketHub hub) {
        this.hub = hub;
    }

    /** Renders a book up to the given depth. */
    public ObjectNode book(final InstrumentInfo instrument, final int depth) {
        final LiveMarket market = hub.require(instrument);
        final ObjectNode json = Json.object();
        MarketJson.book(
                market, market.book().bids().top(depth), market.book().asks().top(depth), json);
        json.put("sequence", market.book().sequence());
        return mark(json, false);
    }

    /** Renders the latest trades, newest first. */
    public ObjectNode trades(final InstrumentInfo instrument, final int limit) {
        final LiveMarket market = hub.require(instrument);
        final ObjectNode json = Json.object().put("symbol", market.symbol());
        final ArrayNode list = json.putArray("trades");
        market.latestTrades(limit).forEach(trade -> list.insert(0, MarketJson.trade(trade)));
        json.put("sequence", market.book().sequence());
        return mark(json, false);
    }

    /** Renders the 24-hour ticker. */
    public ObjectNode ticker(final InstrumentInfo instrument) {
        return mark(MarketJson.ticker(hub.require(instrument, LiveMarket::hasTicker), Json.object()), true);
    }

    /** Renders the tickers of several markets, as far as they {@linkplain MarketHub#having have data}. */
    public ArrayNode tickers(final List<InstrumentInfo> instruments) {
        return known(
                instruments, LiveMarket::hasTicker, market -> mark(MarketJson.ticker(market, Json.object()), true));
    }

    /** Renders the best bid and ask of several markets, as far as they {@linkplain MarketHub#having have data}. */
    public ArrayNode bestPrices(final List<InstrumentInfo> instruments) {
        return known(instruments, LiveMarket::isKnown, market -> mark(MarketJson.bestPrices(market), false));
    }

    private ArrayNode known(
            final List<InstrumentInfo> instruments,
            final Predicate<LiveMarket> hasData,
            final Function<LiveMarket, ObjectNode> toJson) {
        return Json.array(hub.having(instruments, hasData), instrument -> toJson.apply(hub.market(instrument)));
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
