package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.MarketNames;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderTypes;

/** Renders orders for the spot API. Stateless. */
public final class OrderJson {
    static final int NO_LIST = -1;

    private OrderJson() {}

    /** Renders the response to a new order, at the requested level of detail. */
    static ObjectNode placed(final OrderRecord order, final ResponseType type) {
        final ObjectNode json = head(order).put("clientOrderId", order.clientOrderId());
        json.set("transactTime", Timestamp.of(order.updatedNs()));
        if (type == ResponseType.ACK) {
            return json;
        }
        putTerms(json, order);
        putWorkingTime(json, order);
        if (type == ResponseType.FULL) {
            final ArrayNode fills = json.putArray("fills");
            final String asset = MarketNames.quote(order.symbol());
            for (final Fill fill : order.fills()) {
                fills.addObject()
                        .put("price", Decimals.text(fill.price()))
                        .put("qty", Decimals.text(fill.quantity()))
                        .put("commission", Decimals.text(fill.fee()))
                        .put("commissionAsset", asset)
                        .put("tradeId", fill.tradeId());
            }
        }
        return json;
    }

    /** Renders the response to a cancel, which can have its own client id in this API. */
    static ObjectNode cancelled(final OrderRecord order, final String cancelId) {
        final ObjectNode json = head(order);
        json.put("origClientOrderId", order.clientOrderId());
        json.put("clientOrderId", cancelId == null ? order.clientOrderId() : cancelId);
        json.set("transactTime", Timestamp.of(order.updatedNs()));
        putTerms(json, order);
        return json;
    }

    /** Renders the response to an order query. */
    static ObjectNode found(final OrderRecord order) {
        final ObjectNode json = head(order).put("clientOrderId", order.clientOrderId());
        putTerms(json, order);
        if (!json.has("stopPrice")) {
            json.put("stopPrice", Decimals.text(0));
        }
        if (!json.has("icebergQty")) {
            json.put("icebergQty", Decimals.text(0));
        }
        json.set("time", Timestamp.of(order.createdNs()));
        json.set("updateTime", Timestamp.of(order.updatedNs()));
        json.put("isWorking", !isWaiting(order));
        putWorkingTime(json, order);
        return json;
    }

    /** Renders the response to an amendment, which may assign a new client order id. */
    static ObjectNode amended(final OrderRecord order, final String newName) {
        final ObjectNode amended = head(order);
        amended.put("origClientOrderId", order.clientOrderId());
        amended.put("clientOrderId", newName == null ? order.clientOrderId() : newName);
        putTerms(amended, order);
        amended.set("qty", amended.remove("origQty"));
        amended.set("quoteOrderQty", amended.remove("origQuoteOrderQty"));
        amended.set("cumulativeQuoteQty", amended.remove("cummulativeQuoteQty"));
        amended.put("preventedQty", Decimals.text(0));
        putWorkingTime(amended, order);
        final ObjectNode json = Json.object();
        json.set("transactTime", Timestamp.of(order.updatedNs()));
        json.put("executionId", order.sequence());
        json.set("amendedOrder", amended);
        return json;
    }

    /** The list that an order belongs to, named by the id of its first order; -1 if the order belongs to none. */
    public static long listId(final OrderRecord order) {
        return order.list().id() == 0 ? NO_LIST : order.list().id();
    }

    private static ObjectNode head(final OrderRecord order) {
        return Json.object()
                .put("symbol", order.compactSymbol())
                .put("orderId", order.orderId())
                .put("orderListId", listId(order));
    }

    private static void putTerms(final ObjectNode json, final OrderRecord order) {
        final OrderSpec terms = order.spec();
        json.put("price", Decimals.text(OrderTypes.hasLimitPrice(order.type()) ? order.price() : 0));
        json.put("origQty", Decimals.text(order.quantity()));
        json.put("executedQty", Decimals.text(order.filledQuantity()));
        json.put("origQuoteOrderQty", Decimals.text(terms.quoteAmount()));
        json.put("cummulativeQuoteQty", Decimals.text(order.filledNotional()));
        final String status = SpotEnums.status(order);
        json.put("status", status);
        if (status.equals("EXPIRED")) {
            json.put("expiryReason", SpotEnums.expiryReason(order.cancelReason()));
        }
        json.put("timeInForce", SpotEnums.timeInForce(order.type(), order.timeInForce()));
        json.put("type", SpotEnums.of(order.type(), terms.postOnly()));
        json.put("side", order.side().name());
        if (terms.stopPrice() != 0) {
            json.put("stopPrice", Decimals.text(SpotEnums.stopPrice(terms)));
        }
        if (terms.displayQuantity() != 0) {
            json.put("icebergQty", Decimals.text(terms.displayQuantity()));
        }
        if (terms.trailingRate() != 0) {
            json.put("trailingDelta", terms.trailingBips());
            json.set("trailingTime", Timestamp.of(order.createdNs()));
        }
        json.put("selfTradePreventionMode", SpotEnums.of(terms.prevention()));
    }

    private static void putWorkingTime(final ObjectNode json, final OrderRecord order) {
        final long triggeredNs = order.state().triggeredNs();
        json.set(
                "workingTime",
                isWaiting(order)
                        ? LongNode.valueOf(-1)
                        : Timestamp.of(triggeredNs == 0 ? order.createdNs() : triggeredNs));
    }

    private static boolean isWaiting(final OrderRecord order) {
        return order.state().waiting() || order.state().pending();
    }
}
