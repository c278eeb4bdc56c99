package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.market.BookLevels;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.market.MarketSummary;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.Decimal8;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** Renders books and tickers for the spot API's REST endpoints and streams. Confined to the market hub's event loop. */
public final class SpotMarketJson {
    private SpotMarketJson() {}

    /** Renders at most {@code depth} levels per side. */
    public static ObjectNode depth(final LiveMarket market, final int depth) {
        final ObjectNode json = Json.object().put("lastUpdateId", market.book().sequence());
        json.set("bids", levels(market.book().bids().top(depth)));
        json.set("asks", levels(market.book().asks().top(depth)));
        return json;
    }

    static ObjectNode price(final MarketSummary market) {
        return symbol(market.instrument())
                .put("price", Decimals.text(market.ticker().lastPrice()));
    }

    static ObjectNode best(final MarketSummary market) {
        final ObjectNode json = symbol(market.instrument());
        putBest(json, market.best().bids(), "bidPrice", "bidQty");
        putBest(json, market.best().asks(), "askPrice", "askQty");
        return json;
    }

    /** Adds the price and quantity of a side's best level. Both are 0 if the side is empty. */
    public static void putBest(
            final ObjectNode json, final FeedMessage.Levels best, final String price, final String quantity) {
        final boolean isEmpty = best.prices().length == 0;
        json.put(price, Decimals.text(isEmpty ? 0 : best.prices()[0]))
                .put(quantity, Decimals.text(isEmpty ? 0 : best.quantities()[0]));
    }

    /** Renders the 24-hour ticker. */
    static ObjectNode day(final MarketSummary market, final boolean isFull) {
        final FeedMessage.Ticker ticker = market.ticker();
        final ObjectNode json = symbol(market.instrument());
        if (isFull) {
            json.put("priceChange", Decimals.text(ticker.lastPrice() - ticker.openPrice()));
            json.put("priceChangePercent", changePercent(ticker));
            json.put("weightedAvgPrice", averagePrice(ticker));
            json.put("prevClosePrice", Decimals.text(ticker.openPrice()));
            json.put("lastQty", Decimals.text(ticker.lastQuantity()));
            putBest(json, market.best().bids(), "bidPrice", "bidQty");
            putBest(json, market.best().asks(), "askPrice", "askQty");
        }
        return json.put("lastPrice", Decimals.text(ticker.lastPrice()))
                .put("openPrice", Decimals.text(ticker.openPrice()))
                .put("highPrice", Decimals.text(ticker.highPrice()))
                .put("lowPrice", Decimals.text(ticker.lowPrice()))
                .put("volume", Decimals.text(ticker.volume()))
                .put("quoteVolume", Decimals.text(ticker.quoteVolume()))
                .<ObjectNode>set("openTime", Timestamp.aDayAgo())
                .<ObjectNode>set("closeTime", Timestamp.now())
                .put("firstId", -1)
                .put("lastId", -1)
                .put("count", ticker.tradeCount());
    }

    /** Formats the 24-hour price change as a percentage with 3 decimals. */
    public static String changePercent(final FeedMessage.Ticker ticker) {
        if (ticker.openPrice() == 0) {
            return "0.000";
        }
        return BigDecimal.valueOf(ticker.lastPrice() - ticker.openPrice())
                .movePointRight(2)
                .divide(BigDecimal.valueOf(ticker.openPrice()), 3, RoundingMode.HALF_UP)
                .toPlainString();
    }

    /** Formats the 24-hour volume-weighted average price, or the last price if there were no trades. */
    public static String averagePrice(final FeedMessage.Ticker ticker) {
        return ticker.volume().signum() == 0
                ? Decimals.text(ticker.lastPrice())
                : new BigDecimal(ticker.quoteVolume())
                        .divide(new BigDecimal(ticker.volume()), Decimal8.DECIMALS, RoundingMode.HALF_UP)
                        .toPlainString();
    }

    private static ObjectNode symbol(final InstrumentInfo instrument) {
        return Json.object().put("symbol", instrument.compactSymbol());
    }

    private static JsonNode levels(final FeedMessage.Levels best) {
        return LazyJson.of(BookLevels.rows(best), () -> pairs(best));
    }

    private static ArrayNode pairs(final FeedMessage.Levels best) {
        final ArrayNode list = Json.array();
        for (int i = 0; i < best.prices().length; i++) {
            list.addArray().add(Decimals.text(best.prices()[i])).add(Decimals.text(best.quantities()[i]));
        }
        return list;
    }
}
