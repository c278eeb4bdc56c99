package io.unidatum.exchange.gateway.protocol.spotapi.stream;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.market.LiveMarket;
import io.unidatum.exchange.gateway.core.market.MarketHub;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.protocol.spotapi.Decimals;
import io.unidatum.exchange.gateway.protocol.spotapi.SpotMarketJson;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Streams changed 24-hour tickers once a second, for one market or for all. */
final class TickerTopic extends Topic {
    private final Supplier<List<InstrumentInfo>> instruments;
    private final MarketHub markets;
    private final boolean isList;
    private final boolean isMini;
    private final Map<Integer, FeedMessage.Ticker> lastPublished = new HashMap<>();

    TickerTopic(
            final String name,
            final Supplier<List<InstrumentInfo>> instruments,
            final MarketHub markets,
            final boolean isList,
            final boolean isMini) {
        super(name);
        this.instruments = instruments;
        this.markets = markets;
        this.isList = isList;
        this.isMini = isMini;
    }

    @Override
    void onJoined(final Listener listener) {
        lastPublished.clear();
    }

    @Override
    void onTick(final long tick) {
        if (tick % TICKS_PER_SECOND != 0) {
            return;
        }
        final ArrayNode changed = Json.array();
        for (final InstrumentInfo instrument : instruments.get()) {
            final LiveMarket market = markets.market(instrument.instrumentId());
            final FeedMessage.Ticker ticker = market.ticker();
            if (market.hasTicker() && !ticker.equals(lastPublished.put(instrument.instrumentId(), ticker))) {
                changed.add(isMini ? mini(instrument, ticker) : full(instrument, ticker));
            }
        }
        if (!changed.isEmpty()) {
            publish(isList ? changed : changed.get(0));
        }
    }

    private static ObjectNode mini(final InstrumentInfo instrument, final FeedMessage.Ticker ticker) {
        return putPrices(event("24hrMiniTicker", instrument), ticker);
    }

    private static ObjectNode full(final InstrumentInfo instrument, final FeedMessage.Ticker ticker) {
        final ObjectNode json = event("24hrTicker", instrument)
                .put("p", Decimals.text(ticker.lastPrice() - ticker.openPrice()))
                .put("P", SpotMarketJson.changePercent(ticker))
                .put("w", SpotMarketJson.averagePrice(ticker))
                .put("x", Decimals.text(ticker.openPrice()))
                .put("Q", Decimals.text(ticker.lastQuantity()))
                .put("b", Decimals.text(ticker.bestBid()))
                .put("B", Decimals.text(ticker.bestBidQuantity()))
                .put("a", Decimals.text(ticker.bestAsk()))
                .put("A", Decimals.text(ticker.bestAskQuantity()));
        return putPrices(json, ticker)
                .<ObjectNode>set("O", Timestamp.aDayAgo())
                .<ObjectNode>set("C", Timestamp.now())
                .put("F", -1)
                .put("L", -1)
                .put("n", ticker.tradeCount());
    }

    private static ObjectNode putPrices(final ObjectNode json, final FeedMessage.Ticker ticker) {
        return json.put("c", Decimals.text(ticker.lastPrice()))
                .put("o", Decimals.text(ticker.openPrice()))
                .put("h", Decimals.text(ticker.highPrice()))
                .put("l", Decimals.text(ticker.lowPrice()))
                .put("v", Decimals.text(ticker.volume()))
                .put("q", Decimals.text(ticker.quoteVolume()));
    }
}
