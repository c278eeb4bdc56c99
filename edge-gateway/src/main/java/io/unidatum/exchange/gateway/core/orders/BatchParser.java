package io.unidatum.exchange.gateway.core.orders;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.protocol.CommandRules;
import java.util.ArrayList;
import java.util.List;

/** Reads batches from JSON. Thread safe. */
public final class BatchParser {
    private final OrderParser orders;

    public BatchParser(final OrderParser orders) {
        this.orders = orders;
    }

    /**
     * Parses a batch. An invalid entry gets its own error and does not affect the others.
     *
     * @return 1 to {@link CommandRules#MAX_BATCH_COMMANDS} entries in the client's order.
     * @throws ApiException INVALID_BATCH if {@code orders} is not an array of that size.
     */
    public List<BatchEntry> parse(final ObjectNode json) {
        BodyFields.BATCH.rejectUnknown(json);
        final JsonNode list = json.get("orders");
        if (list == null || list.isNull()) {
            throw ApiError.missing("orders");
        }
        if (!list.isArray() || list.isEmpty() || list.size() > CommandRules.MAX_BATCH_COMMANDS) {
            throw ApiError.badRequest(
                    "INVALID_BATCH", "orders must be a list of 1 to " + CommandRules.MAX_BATCH_COMMANDS + " entries");
        }
        final List<BatchEntry> entries = new ArrayList<>(list.size());
        for (final JsonNode node : list) {
            entries.add(entry(node));
        }
        return entries;
    }

    private BatchEntry entry(final JsonNode node) {
        try {
            if (!(node instanceof ObjectNode json)) {
                throw ApiError.badRequest("INVALID_BATCH", "an entry of orders must be an object");
            }
            final String operation = Fields.text(json, "op");
            return switch (operation == null ? "new" : OrderEnums.normal(operation)) {
                case "new" -> {
                    if (ExitParser.hasExits(json)) {
                        throw ApiError.unsupported("an order with take_profit or stop_loss must be sent by itself");
                    }
                    yield new BatchEntry.Place(orders.parseOrder(without(json)));
                }
                case "oco" -> new BatchEntry.PlaceOco(orders.parseOco(without(json)));
                case "cancel" -> {
                    BodyFields.BATCHED_CANCEL.rejectUnknown(json);
                    yield new BatchEntry.Cancel(target(json));
                }
                case "amend" -> {
                    BodyFields.BATCHED_AMENDMENT.rejectUnknown(json);
                    yield new BatchEntry.Amend(target(json), OrderParser.terms(json));
                }
                default -> throw ApiError.badRequest("INVALID_BATCH", "op must be new, cancel, amend or oco");
            };
        } catch (final ApiException ex) {
            return new BatchEntry.Unreadable(ex.error());
        }
    }

    private static ObjectNode without(final ObjectNode json) {
        final ObjectNode order = json.deepCopy();
        order.remove("op");
        return order;
    }

    private static OrderRef target(final ObjectNode json) {
        final long orderId = Fields.orderId(json, "order_id");
        final String clientOrderId = Fields.clientOrderId(json, "client_order_id");
        if ((orderId == 0) == clientOrderId.isEmpty()) {
            throw ApiError.badRequest("MISSING_FIELD", "name the order by order_id or client_order_id");
        }
        return new OrderRef(orderId, clientOrderId);
    }
}
