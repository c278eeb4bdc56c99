package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.history.AggregateTrade;
import io.unidatum.exchange.gateway.core.history.Candle;
import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.Side;
import java.math.RoundingMode;

/** Renders trades, fills and candles for the spot API. Stateless. */
public final class TradeJson {
    private TradeJson() {}

    static ObjectNode trade(final FeedMessage.Trade trade) {
        return Json.object()
                .put("id", trade.tradeId())
                .put("price", Decimals.text(trade.price()))
                .put("qty", Decimals.text(trade.quantity()))
                .put("quoteQty", notional(trade.price(), trade.quantity()))
                .<ObjectNode>set("time", Timestamp.of(trade.timeNs()))
                .put("isBuyerMaker", trade.takerSide() == Side.SELL)
                .put("isBestMatch", true);
    }

    /** Renders an aggregate trade, whose id is that of its first trade. */
    public static ObjectNode aggregate(final AggregateTrade trade) {
        return Json.object()
                .put("a", trade.firstId())
                .put("p", Decimals.text(trade.price()))
                .put("q", Decimals.text(trade.quantity()))
                .put("f", trade.firstId())
                .put("l", trade.lastId())
                .<ObjectNode>set("T", Timestamp.of(trade.timeNs()))
                .put("m", trade.takerSide() == Side.SELL)
                .put("M", true);
    }

    static ObjectNode fill(final Fill fill, final InstrumentInfo instrument) {
        return Json.object()
                .put("symbol", instrument.compactSymbol())
                .put("id", fill.tradeId())
                .put("orderId", fill.orderId())
                .put("orderListId", OrderJson.NO_LIST)
                .put("price", Decimals.text(fill.price()))
                .put("qty", Decimals.text(fill.quantity()))
                .put("quoteQty", Decimals.text(fill.notional()))
                .put("commission", Decimals.text(fill.fee()))
                .put("commissionAsset", instrument.quote())
                .<ObjectNode>set("time", Timestamp.of(fill.timeNs()))
                .put("isBuyer", fill.side() == Side.BUY)
                .put("isMaker", fill.rested())
                .put("isBestMatch", true);
    }

    static ArrayNode candle(final Candle candle) {
        return Json.array()
                .add(Timestamp.of(candle.startNs()))
                .add(Decimals.text(candle.open()))
                .add(Decimals.text(candle.high()))
                .add(Decimals.text(candle.low()))
                .add(Decimals.text(candle.close()))
                .add(Decimals.text(candle.volume()))
                .add(Timestamp.of(candle.endNs() - 1))
                .add(Decimals.text(candle.quoteVolume()))
                .add(candle.trades())
                .add(Decimals.text(candle.takerBuyVolume()))
                .add(Decimals.text(candle.takerBuyQuoteVolume()))
                .add("0");
    }

    /** Formats price times quantity, which is always a whole number of base units. */
    private static String notional(final long price, final long quantity) {
        return Decimal8.toBigDecimal(price)
                .multiply(Decimal8.toBigDecimal(quantity))
                .setScale(Decimal8.DECIMALS, RoundingMode.HALF_UP)
                .toPlainString();
    }
}
