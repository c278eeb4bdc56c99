package io.unidatum.exchange.gateway.core.market;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.sbe.common.Side;
import java.util.List;
import java.util.Locale;

/** Renders market data as JSON for REST and WebSocket. Stateless. */
public final class MarketJson {
    private MarketJson() {}

    static ObjectNode book(final BookLevels book, final ObjectNode json) {
        json.put("symbol", book.symbol());
        json.set("bids", LazyJson.of(BookLevels.rows(book.bids()), () -> levels(book.bids())));
        json.set("asks", LazyJson.of(BookLevels.rows(book.asks()), () -> levels(book.asks())));
        json.put("status", InstrumentInfo.name(book.status()));
        json.put("time", time(book.timeNs()));
        return json;
    }

    static String bookSnapshot(final BookLevels book) {
        final ObjectNode json = message(Channel.ORDERBOOK, true)
                .put("sequence", book.sequence())
                .put("checksum", BookChecksum.of(book.bids(), book.asks()));
        return Json.text(book(book, json));
    }

    static String bookUpdate(final BookLevels changes, final long previousSequence, final long checksum) {
        final ObjectNode json = message(Channel.ORDERBOOK, false)
                .put("previous_sequence", previousSequence)
                .put("sequence", changes.sequence())
                .put("checksum", checksum);
        return Json.text(book(changes, json));
    }

    static String level3(final LiveMarket market, final BookChange change) {
        final ObjectNode json = message(Channel.LEVEL3, change.isSnapshot());
        if (!change.isSnapshot()) {
            json.put("previous_sequence", change.previousSequence());
        }
        json.put("sequence", change.sequence())
                .put("checksum", change.checksum())
                .put("symbol", market.symbol());
        final ArrayNode bids = json.putArray("bids");
        final ArrayNode asks = json.putArray("asks");
        for (final BookEntry order : change.entries()) {
            (order.side() == Side.BUY ? bids : asks)
                    .addArray()
                    .add(Amounts.text(order.price()))
                    .add(Amounts.text(order.quantity()))
                    .add(Long.toString(order.id()));
        }
        return Json.text(
                json.put("status", InstrumentInfo.name(change.status())).put("time", time(change.timeNs())));
    }

    static String orderEvents(final LiveMarket market, final OrderUpdate update) {
        final ObjectNode json =
                message(Channel.LEVEL3_COMPLETE, update.isSnapshot()).put("partial", update.isPartial());
        if (!update.isSnapshot()) {
            json.put("previous_sequence", update.previousSequence());
        }
        json.put("sequence", update.sequence())
                .put("checksum", update.checksum())
                .put("symbol", market.symbol());
        final ArrayNode events = json.putArray("events");
        update.events().forEach(event -> orderEvent(event, events.addObject()));
        return Json.text(
                json.put("status", InstrumentInfo.name(update.status())).put("time", time(update.timeNs())));
    }

    private static void orderEvent(final OrderEvent event, final ObjectNode json) {
        json.put("event", event.action().name().toLowerCase(Locale.ROOT))
                .put("id", Long.toString(event.id()))
                .put("side", event.side() == Side.BUY ? "buy" : "sell")
                .put("price", Amounts.text(event.price()))
                .put("quantity", Amounts.text(event.quantity()));
        if (event.trade() != null) {
            json.put("trade_id", Long.toUnsignedString(event.trade().tradeId()))
                    .put("trade_price", Amounts.text(event.trade().price()))
                    .put("trade_quantity", Amounts.text(event.trade().quantity()));
        }
        json.put("sequence", event.sequence()).put("time", Times.text(event.timeNs()));
    }

    static String trades(final LiveMarket market, final List<FeedMessage.Trade> trades, final boolean snapshot) {
        return trades(market, trades, message(Channel.TRADES, snapshot));
    }

    static String tradesAfterGap(
            final LiveMarket market, final List<FeedMessage.Trade> trades, final long missingAfter) {
        return trades(market, trades, message(Channel.TRADES, false).put("missing_after", missingAfter));
    }

    private static String trades(final LiveMarket market, final List<FeedMessage.Trade> trades, final ObjectNode json) {
        json.put("symbol", market.symbol());
        json.put(
                "sequence", trades.isEmpty() ? 0 : trades.get(trades.size() - 1).sequence());
        final ArrayNode list = json.putArray("trades");
        trades.forEach(trade -> list.add(trade(trade)));
        return Json.text(json);
    }

    static String ticker(final LiveMarket market, final boolean snapshot) {
        return Json.text(ticker(market.symbol(), market.ticker(), message(Channel.TICKER, snapshot)));
    }

    /** Renders a market's 24-hour ticker. */
    public static ObjectNode ticker(final MarketSummary market) {
        return ticker(market.best().symbol(), market.ticker(), Json.object());
    }

    private static ObjectNode ticker(final String symbol, final FeedMessage.Ticker ticker, final ObjectNode json) {
        json.put("symbol", symbol);
        json.put("bid", price(ticker.bestBid()));
        json.put("bid_quantity", price(ticker.bestBidQuantity()));
        json.put("ask", price(ticker.bestAsk()));
        json.put("ask_quantity", price(ticker.bestAskQuantity()));
        json.put("last_price", price(ticker.lastPrice()));
        json.put("last_quantity", price(ticker.lastQuantity()));
        json.put("open_24h", price(ticker.openPrice()));
        json.put("high_24h", price(ticker.highPrice()));
        json.put("low_24h", price(ticker.lowPrice()));
        json.put("change_24h", ticker.openPrice() == 0 ? null : Amounts.text(ticker.lastPrice() - ticker.openPrice()));
        json.put("volume_24h", Amounts.text(ticker.volume()));
        json.put("quote_volume_24h", Amounts.text(ticker.quoteVolume()));
        json.put("trades_24h", ticker.tradeCount());
        json.put("status", InstrumentInfo.name(ticker.status()));
        json.put("sequence", ticker.sequence());
        json.put("time", time(ticker.timeNs()));
        return json;
    }

    static ObjectNode bestPrices(final MarketSummary market) {
        final BookLevels best = market.best();
        return Json.object()
                .put("symbol", best.symbol())
                .put("bid", first(best.bids().prices()))
                .put("bid_quantity", first(best.bids().quantities()))
                .put("ask", first(best.asks().prices()))
                .put("ask_quantity", first(best.asks().quantities()))
                .put("sequence", best.sequence())
                .put("time", time(best.timeNs()));
    }

    public static ObjectNode trade(final FeedMessage.Trade trade) {
        return Json.object()
                .put("trade_id", Long.toUnsignedString(trade.tradeId()))
                .put("price", Amounts.text(trade.price()))
                .put("quantity", Amounts.text(trade.quantity()))
                .put("side", trade.takerSide() == Side.BUY ? "buy" : "sell")
                .put("sequence", trade.sequence())
                .put("time", Times.text(trade.timeNs()));
    }

    static void auction(final IndicativeAuction auction, final ObjectNode json) {
        json.put("indicative_price", price(auction.price()));
        json.put("indicative_volume", Amounts.text(auction.volume()));
        json.put("surplus", Amounts.text(auction.surplus()));
    }

    static String subscribed(final ChannelSubscription subscription) {
        final ObjectNode json = Json.object().put("type", "subscribed");
        if (subscription.id() != null) {
            json.set("id", subscription.id());
        }
        json.put("channel", subscription.channel().text())
                .put("symbol", subscription.market().symbol());
        if (subscription.channel() == Channel.ORDERBOOK) {
            json.put("depth", subscription.depth());
        }
        return Json.text(json);
    }

    private static ObjectNode message(final Channel channel, final boolean snapshot) {
        return Json.object()
                .put("type", channel.text())
                .put("channel", channel.text())
                .put("snapshot", snapshot);
    }

    private static ArrayNode levels(final FeedMessage.Levels levels) {
        final ArrayNode list = Json.array();
        for (int i = 0; i < levels.prices().length; i++) {
            list.addArray().add(Amounts.text(levels.prices()[i])).add(Amounts.text(levels.quantities()[i]));
        }
        return list;
    }

    /** The time of the last event; null if there was none yet. */
    static String time(final long timeNs) {
        return timeNs == 0 ? null : Times.text(timeNs);
    }

    private static String first(final long[] values) {
        return values.length == 0 ? null : Amounts.text(values[0]);
    }

    private static String price(final long value) {
        return value == 0 ? null : Amounts.text(value);
    }
}
