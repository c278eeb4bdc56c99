package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.stream.Stream;

/** Parses the take-profit and stop-loss exits attached to an order. Stateless. */
public final class ExitParser {
    private static final String TAKE_PROFIT = "take_profit";
    private static final String STOP_LOSS = "stop_loss";

    private ExitParser() {}

    static boolean hasExits(final ObjectNode order) {
        return Fields.isGiven(order, TAKE_PROFIT) || Fields.isGiven(order, STOP_LOSS);
    }

    /** Returns the zero, one or two exits of an entry that was parsed from the same JSON object. */
    public static List<OrderSpec> parse(final ObjectNode order, final OrderSpec entry, final boolean keepsEveryStop) {
        if (!hasExits(order)) {
            return List.of();
        }
        return Stream.of(TAKE_PROFIT, STOP_LOSS)
                .filter(field -> Fields.isGiven(order, field))
                .map(field -> exit(order.get(field), field, entry, keepsEveryStop)
                        .rejectingIfTriggered(Fields.flag(order, "reject_if_triggered")))
                .toList();
    }

    private static OrderSpec exit(
            final JsonNode given, final String field, final OrderSpec entry, final boolean keepsEveryStop) {
        final boolean isLoss = field.equals(STOP_LOSS);
        final String needed = isLoss ? "stop_price" : "price";
        final ObjectNode json = given instanceof ObjectNode object ? object : Json.object();
        BodyFields.EXIT.rejectUnknown(json);
        final long price = Fields.amount(json, "price", "INVALID_PRICE");
        final long stopPrice = Fields.amount(json, "stop_price", "INVALID_STOP_PRICE");
        if (stopPrice == 0 && (isLoss || price == 0)) {
            throw ApiError.badRequest(
                    RejectReason.INVALID_EXIT.name(),
                    field + " must be an object such as {\"" + needed + "\": \"100\"}");
        }
        final SelfTradePrevention prevention = OrderEnums.prevention(json);
        final boolean protects = isLoss && keepsEveryStop;
        final boolean isKept =
                Fields.isGiven(json, "keep_on_disconnect") ? Fields.flag(json, "keep_on_disconnect") : protects;
        // Exits inherit this flag, because cancelling them on disconnect would also cancel the entry.
        final boolean keepOnDisconnect = isKept || entry.keepOnDisconnect();
        return OrderSpec.builder()
                .instrumentId(entry.instrumentId())
                .side(entry.side() == Side.BUY ? Side.SELL : Side.BUY)
                .type(type(isLoss, price, stopPrice))
                .timeInForce(TimeInForce.GTC)
                .prevention(prevention == SelfTradePrevention.NULL_VAL ? entry.prevention() : prevention)
                .price(price)
                .stopPrice(stopPrice)
                .clientOrderId(Fields.clientOrderId(json, "client_order_id"))
                .persistent(Fields.flag(json, "persistent"))
                .shrinks(protects)
                .keepOnDisconnect(keepOnDisconnect)
                .build();
    }

    private static OrderType type(final boolean isLoss, final long price, final long stopPrice) {
        if (isLoss) {
            return price == 0 ? OrderType.STOP : OrderType.STOP_LIMIT;
        }
        if (stopPrice == 0) {
            return OrderType.LIMIT;
        }
        return price == 0 ? OrderType.TAKE_PROFIT : OrderType.TAKE_PROFIT_LIMIT;
    }
}
