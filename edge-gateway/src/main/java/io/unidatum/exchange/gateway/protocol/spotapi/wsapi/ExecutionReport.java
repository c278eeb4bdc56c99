package io.unidatum.exchange.gateway.protocol.spotapi.wsapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.MarketNames;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.spotapi.Decimals;
import io.unidatum.exchange.gateway.protocol.spotapi.OrderJson;
import io.unidatum.exchange.gateway.protocol.spotapi.SpotEnums;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.protocol.OrderState;
import io.unidatum.exchange.protocol.OrderTypes;

/** Builds executionReport events. Confined to the read model's thread. */
final class ExecutionReport {

    private ExecutionReport() {}

    /** Reports an order as it was on acceptance, even if it has traded since. */
    static ObjectNode ofNew(final OrderRecord order) {
        return report(order, "NEW", order.isPending() ? "PENDING_NEW" : "NEW", 0, 0, null, order.createdNs())
                .put("w", !OrderTypes.isConditional(order.type()) && !order.isPending());
    }

    static ObjectNode ofFill(final OrderRecord order, final Fill fill) {
        return report(order, "TRADE", order.status().name(), fill, fill.timeNs())
                .put("w", order.isOpen());
    }

    /** Reports that self-trade prevention has reduced an order, which stays open. */
    static ObjectNode ofReduction(final OrderRecord order, final long quantity) {
        return report(order, "TRADE_PREVENTION", order.status().name(), null, order.updatedNs())
                .put("w", !order.state().waiting())
                .put("B", Decimals.text(quantity));
    }

    /** Reports that an order was triggered, activated, amended or closed. */
    static ObjectNode ofChange(final OrderRecord order, final boolean isTriggered) {
        final String status = SpotEnums.status(order);
        final String type;
        if (order.isOpen()) {
            type = isTriggered ? "NEW" : "REPLACED";
        } else {
            type = status.equals("EXPIRED_IN_MATCH") ? "TRADE_PREVENTION" : status;
        }
        return report(order, type, status, null, order.updatedNs())
                .put("w", order.isOpen() && !order.state().waiting());
    }

    private static ObjectNode report(
            final OrderRecord order, final String execution, final String status, final Fill fill, final long timeNs) {
        return report(order, execution, status, order.filledQuantity(), order.filledNotional(), fill, timeNs);
    }

    private static ObjectNode report(
            final OrderRecord order,
            final String execution,
            final String status,
            final long filled,
            final long notional,
            final Fill fill,
            final long timeNs) {
        final OrderState state = order.state();
        final OrderSpec terms = order.spec();
        final ObjectNode json = UserEvents.event("executionReport")
                .put("s", order.compactSymbol())
                .put("c", order.clientOrderId())
                .put("S", order.side().name())
                .put("o", SpotEnums.of(order.type(), terms.postOnly()))
                .put("f", SpotEnums.timeInForce(order.type(), order.timeInForce()))
                .put("q", Decimals.text(order.quantity()))
                .put("p", Decimals.text(OrderTypes.hasLimitPrice(order.type()) ? order.price() : 0))
                .put("P", Decimals.text(SpotEnums.stopPrice(terms)))
                .put("F", Decimals.text(terms.displayQuantity()))
                .put("g", OrderJson.listId(order))
                .put("C", status.equals("CANCELED") ? order.clientOrderId() : "")
                .put("x", execution)
                .put("X", status)
                .put("r", "NONE")
                .put("i", order.orderId())
                .put("l", Decimals.text(fill == null ? 0 : fill.quantity()))
                .put("z", Decimals.text(filled))
                .put("L", Decimals.text(fill == null ? 0 : fill.price()))
                .put("n", Decimals.text(fill == null ? 0 : fill.fee()))
                .put("N", fill == null ? null : MarketNames.quote(order.symbol()))
                .<ObjectNode>set("T", Timestamp.of(timeNs))
                .put("t", fill == null ? -1 : fill.tradeId())
                .put("I", order.sequence())
                .put("m", fill != null && fill.rested())
                .put("M", false)
                .<ObjectNode>set("O", Timestamp.of(order.createdNs()))
                .put("Z", Decimals.text(notional))
                .put("Y", Decimals.text(fill == null ? 0 : fill.notional()))
                .put("Q", Decimals.text(terms.quoteAmount()))
                .put("V", SpotEnums.of(terms.prevention()));
        if (!state.waiting() && !state.pending()) {
            json.set("W", Timestamp.of(state.triggeredNs() == 0 ? order.createdNs() : state.triggeredNs()));
        }
        if (terms.trailingRate() != 0) {
            json.put("d", terms.trailingBips()).set("D", Timestamp.of(order.createdNs()));
        }
        if (status.equals("EXPIRED")) {
            json.put("eR", SpotEnums.expiryReason(order.cancelReason()));
        }
        return json;
    }
}
