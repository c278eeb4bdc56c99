package io.unidatum.exchange.gateway.core.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.gateway.api.Amounts;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.sbe.common.Side;

/**
 * One side of a trade, as its account sees it. Immutable. Amounts in units of 10<sup>-8</sup>.
 *
 * @param fee the part of the order's fee that was charged for this fill.
 * @param maker true if the order was resting.
 * @param auction true if a call auction made the trade: both orders rested.
 * @param timeNs the cluster time, in ns.
 */
public record Fill(
        long tradeId,
        long orderId,
        long account,
        int instrumentId,
        Side side,
        long price,
        long quantity,
        long notional,
        long fee,
        boolean maker,
        boolean auction,
        long timeNs,
        long sequence) {
    /** Converts a fill from the read model or the database. */
    public static Fill of(final FillView fill) {
        return new Fill(
                fill.tradeId(),
                fill.orderId(),
                fill.account(),
                fill.instrumentId(),
                fill.side(),
                fill.price(),
                fill.quantity(),
                fill.notional(),
                fill.fee(),
                fill.maker(),
                fill.auction(),
                fill.time(),
                fill.sequence());
    }

    /** Whether the order was resting. In an auction, both orders are. */
    public boolean rested() {
        return maker || auction;
    }

    /** Returns {@code maker} or {@code taker}. */
    public String role() {
        return rested() ? "maker" : "taker";
    }

    /** Renders the fill for nesting within its order. */
    public ObjectNode toJson() {
        final ObjectNode json = Json.object()
                .put("trade_id", Long.toUnsignedString(tradeId))
                .put("price", Amounts.text(price))
                .put("quantity", Amounts.text(quantity))
                .put("fee", Amounts.text(fee))
                .put("role", role())
                .put("time", Times.text(timeNs));
        if (auction) {
            json.put("auction", true);
        }
        return json;
    }

    /** Renders a standalone fill, with its order id, symbol and side. */
    public ObjectNode toJson(final String symbol) {
        return toJson().put("order_id", Long.toUnsignedString(orderId))
                .put("symbol", symbol)
                .put("side", OrderRecord.name(side));
    }
}
