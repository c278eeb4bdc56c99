package io.unidatum.exchange.gateway.protocol.spotapi.wsapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.MarketNames;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.spotapi.Operations;
import io.unidatum.exchange.gateway.protocol.spotapi.OrderListJson;
import io.unidatum.exchange.gateway.protocol.spotapi.Timestamp;
import io.unidatum.exchange.protocol.OrderListing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;

/** Builds listStatus events when an order list starts or ends. Confined to the read model's thread. */
final class PairEvents {
    private final Map<Long, OrderRecord> changed = new LinkedHashMap<>();
    private final AccountFeed feed;
    private final Operations operations;

    PairEvents(final AccountFeed feed, final Operations operations) {
        this.feed = feed;
        this.operations = operations;
    }

    /** Records a changed order. Its terms must be complete. */
    void on(final OrderRecord order) {
        if (order.list().id() != 0) {
            changed.put(order.list().id(), order);
        }
    }

    void clear() {
        changed.clear();
    }

    /** Emits events for the lists that the finished command has started or ended. */
    void flush(final BiConsumer<Long, ObjectNode> sink) {
        changed.forEach((id, order) -> {
            // An entry that filled long ago may have been evicted from the read model.
            final List<OrderRecord> list = LongStream.range(
                            id, id + order.list().size())
                    .mapToObj(feed::order)
                    .filter(Objects::nonNull)
                    .toList();
            if (list.isEmpty()) {
                return;
            }
            // Command timestamps are unique, so equal times mean that this command created the list.
            if (order.createdNs() == feed.timeNs()) {
                sink.accept(order.account(), status(list, "EXEC_STARTED", "EXECUTING"));
            }
            if (list.stream().noneMatch(OrderRecord::isOpen)) {
                sink.accept(order.account(), status(list, "ALL_DONE", "ALL_DONE"));
            }
        });
        changed.clear();
    }

    private ObjectNode status(final List<OrderRecord> list, final String type, final String status) {
        final OrderRecord first = list.get(0);
        final OrderListing listing = first.list();
        final String symbol = MarketNames.joined(first.symbol());
        final ObjectNode json = UserEvents.event("listStatus")
                .put("s", symbol)
                .put("g", listing.id())
                .put("c", OrderListJson.contingency(first))
                .put("l", type)
                .put("L", status)
                .put("r", "NONE")
                .put(
                        "C",
                        listing.clientId().isEmpty()
                                ? operations.nameOfList(first.account(), listing.id(), first.clientOrderId())
                                : listing.clientId())
                .set("T", Timestamp.of(feed.timeNs()));
        final ArrayNode orders = json.putArray("O");

        for (final OrderRecord order : OrderListJson.stopFirst(list)) {
            orders.addObject().put("s", symbol).put("i", order.orderId()).put("c", order.clientOrderId());
        }
        return json;
    }
}
