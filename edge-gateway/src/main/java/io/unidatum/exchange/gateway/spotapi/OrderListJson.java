package io.unidatum.exchange.gateway.spotapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.MarketNames;
import io.unidatum.exchange.gateway.view.OrderRecord;
import io.unidatum.exchange.sbe.common.CancelReason;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Pairs of orders as the spot API's clients see them: the stop first, though the limit order, whose number the pair
 * has, comes first in the exchange. Thread safe.
 *
 * @param names what clients call their pairs; one without a name goes by its limit order's.
 */
record OrderListJson(ClientNames names) {
    ObjectNode placed(final List<OrderRecord> pair, final ResponseType type) {
        return reported(pair, order -> OrderJson.placed(order, type));
    }

    /** What answers a cancel. The order that was cancelled with the other is not said to have expired. */
    ObjectNode cancelled(final List<OrderRecord> pair, final String cancelId) {
        return reported(pair, order -> {
            final ObjectNode json = OrderJson.cancelled(order, cancelId);
            if (order.cancelReason() == CancelReason.OCO) {
                json.put("status", "CANCELED").remove("expiryReason");
            }
            return json;
        });
    }

    private ObjectNode reported(final List<OrderRecord> pair, final Function<OrderRecord, ObjectNode> report) {
        return of(pair).set("orderReports", Json.array(stopFirst(pair), report));
    }

    ObjectNode of(final List<OrderRecord> pair) {
        final List<OrderRecord> stopFirst = stopFirst(pair);
        final OrderRecord limit = stopFirst.get(stopFirst.size() - 1);
        final boolean isDone = pair.stream().noneMatch(OrderRecord::isOpen);
        final ObjectNode json = Json.object()
                .put("orderListId", OrderJson.listId(limit))
                .put("contingencyType", "OCO")
                .put("listStatusType", isDone ? "ALL_DONE" : "EXEC_STARTED")
                .put("listOrderStatus", isDone ? "ALL_DONE" : "EXECUTING")
                .put("listClientOrderId", names.of(OrderJson.listId(limit), limit.clientOrderId()))
                .<ObjectNode>set("transactionTime", Timestamp.of(limit.updatedNs()))
                .put("symbol", MarketNames.joined(limit.symbol()));
        final ArrayNode orders = json.putArray("orders");
        stopFirst.forEach(order -> orders.addObject()
                .put("symbol", MarketNames.joined(order.symbol()))
                .put("orderId", order.orderId())
                .put("clientOrderId", order.clientOrderId()));
        return json;
    }

    /** Those of the orders that belong to pairs, together and by the pair's number. */
    static Collection<List<OrderRecord>> pairs(final List<OrderRecord> orders) {
        return orders.stream()
                .filter(order -> order.pairId() != 0)
                .collect(Collectors.groupingBy(OrderRecord::pairId, TreeMap::new, Collectors.toList()))
                .values();
    }

    private static List<OrderRecord> stopFirst(final List<OrderRecord> pair) {
        return pair.stream()
                .sorted(Comparator.comparingLong(OrderRecord::orderId).reversed())
                .toList();
    }
}
