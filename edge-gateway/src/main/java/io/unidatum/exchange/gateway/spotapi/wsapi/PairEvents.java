package io.unidatum.exchange.gateway.spotapi.wsapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.account.AccountFeed;
import io.unidatum.exchange.gateway.api.MarketNames;
import io.unidatum.exchange.gateway.spotapi.Operations;
import io.unidatum.exchange.gateway.spotapi.Timestamp;
import io.unidatum.exchange.gateway.view.OrderRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Tells when a pair of orders, of which one cancels the other, is placed and when it is done. On the view's thread. */
final class PairEvents {
    private final Map<Long, OrderRecord> changed = new LinkedHashMap<>();
    private final AccountFeed feed;
    private final Operations operations;

    PairEvents(final AccountFeed feed, final Operations operations) {
        this.feed = feed;
        this.operations = operations;
    }

    /** Takes in an order that has changed, its terms known. */
    void on(final OrderRecord order) {
        if (order.pairId() != 0) {
            changed.put(order.pairId(), order);
        }
    }

    void clear() {
        changed.clear();
    }

    /** Tells of the pairs that a command began or ended, now that it is over. */
    void flush(final BiConsumer<Long, ObjectNode> teller) {
        changed.forEach((id, order) -> {
            final OrderRecord first = feed.order(id);
            final OrderRecord second =
                    first == null ? null : feed.order(first.terms().linkedOrderId());
            if (second == null) {
                return;
            }
            // Each command has a time of its own.
            if (order.createdNs() == feed.timeNs()) {
                teller.accept(order.account(), status(first, second, "EXEC_STARTED", "EXECUTING"));
            }
            if (!first.isOpen() && !second.isOpen()) {
                teller.accept(order.account(), status(first, second, "ALL_DONE", "ALL_DONE"));
            }
        });
        changed.clear();
    }

    private ObjectNode status(
            final OrderRecord first, final OrderRecord second, final String type, final String status) {
        final String symbol = MarketNames.joined(first.symbol());
        final ObjectNode json = UserEvents.event("listStatus")
                .put("s", symbol)
                .put("g", first.orderId())
                .put("c", "OCO")
                .put("l", type)
                .put("L", status)
                .put("r", "NONE")
                .put("C", operations.nameOfList(first.account(), first.orderId(), first.clientOrderId()))
                .set("T", Timestamp.of(feed.timeNs()));
        final ArrayNode orders = json.putArray("O");
        // The stop comes first, as in the answers.
        for (final OrderRecord order : List.of(second, first)) {
            orders.addObject().put("s", symbol).put("i", order.orderId()).put("c", order.clientOrderId());
        }
        return json;
    }
}
