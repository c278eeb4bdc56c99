package io.unidatum.exchange.gateway.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.history.TradingHistory;
import io.unidatum.exchange.gateway.orders.OcoRequest;
import io.unidatum.exchange.gateway.orders.OrderName;
import io.unidatum.exchange.gateway.orders.OrderOnce;
import io.unidatum.exchange.gateway.orders.PlacedOrder;
import io.unidatum.exchange.gateway.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.view.OrderRecord;
import io.unidatum.exchange.gateway.view.Span;
import io.unidatum.exchange.sbe.common.OrderType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * Pairs of orders of which one cancels the other. A pair has the number of its limit order, and its client's id if the
 * client gives it none of its own. Thread safe.
 */
record OrderLists(Core core, OrderOnce once, AccountOrders orders, OrderListJson json) {
    /** By prices above and below the market's. */
    CompletableFuture<JsonNode> place(final Request request) {
        return place(request, OrderPairs::read);
    }

    /** By limit and stop, as older clients do. */
    CompletableFuture<JsonNode> placeOld(final Request request) {
        return place(request, OrderPairs::readOld);
    }

    private CompletableFuture<JsonNode> place(
            final Request request, final BiFunction<Request, InstrumentDirectory, OcoRequest> reader) {
        final String name = request.parameters().peek("listClientOrderId");
        final OcoRequest oco = reader.apply(request, core.instruments());
        final String word = request.parameters().word("newOrderRespType");
        final ResponseType type = word == null ? ResponseType.RESULT : ResponseType.of(word, OrderType.LIMIT, true);
        request.parameters().refuseOthers();
        final boolean isNamed = name != null && !name.equals(oco.clientOrderId());
        final Request counted = request.counted(core.entry());
        return once.checkStop(request, oco)
                .thenCompose(earlier -> {
                    if (earlier != null) {
                        return pair(earlier);
                    }
                    if (isNamed) {
                        json.names().expect(request.account(), oco.clientOrderId(), name);
                    }
                    return once.place(counted, oco)
                            .thenApply(legs ->
                                    legs.stream().map(PlacedOrder::order).toList());
                })
                .<JsonNode>thenApply(pair -> {
                    if (isNamed) {
                        json.names().give(request.account(), name, OrderJson.listId(pair.get(0)));
                    }
                    return json.placed(pair, type);
                })
                .whenComplete((placed, failure) -> json.names().placed(request.account(), oco.clientOrderId()));
    }

    CompletableFuture<JsonNode> cancel(final Request request) {
        final Parameters parameters = request.parameters();
        final String symbol = parameters.required("symbol");
        final Target target = Target.of(parameters, "orderListId", "listClientOrderId");
        final String cancelId = parameters.text("newClientOrderId");
        parameters.refuseOthers();
        return pair(request.account(), target)
                .thenCompose(pair -> {
                    if (!pair.get(0)
                            .symbol()
                            .equals(core.instruments().require(symbol).symbol())) {
                        throw Trading.rejected();
                    }
                    final OrderRecord open = pair.get(pair.get(0).isOpen() ? 0 : 1);
                    return core.entry().cancel(request.origin(), OrderName.of(open.orderId()));
                })
                .thenCompose(cancelled -> pair(
                        request.account(),
                        new Target(OrderName.of(cancelled.order().orderId()), null)))
                .thenApply(pair -> json.cancelled(pair, cancelId));
    }

    CompletableFuture<JsonNode> find(final Request request) {
        final Target target = Target.of(request.parameters(), "orderListId", "origClientOrderId");
        request.parameters().refuseOthers();
        return pair(request.account(), target).thenApply(json::of);
    }

    CompletableFuture<JsonNode> open(final Request request) {
        request.parameters().refuseOthers();
        return orders.open(request.account(), 0).thenApply(this::lists);
    }

    CompletableFuture<JsonNode> all(final Request request) {
        final int limit = request.parameters().limit(500, TradingHistory.MAX_ROWS);
        final Span span = PastMarket.span(request.parameters(), limit);
        request.parameters().refuseOthers();
        return orders.past(request.account(), 0, span).thenApply(this::lists);
    }

    /** The two orders, the limit order first. */
    private CompletableFuture<List<OrderRecord>> pair(final long account, final Target target) {
        final long named = json.names().find(account, target.name().clientOrderId());
        return orders.find(account, named == 0 ? target.name() : OrderName.of(named))
                .thenCompose(one -> {
                    if (one == null || one.pairId() == 0) {
                        throw AccountOrders.unknown();
                    }
                    return pair(one);
                })
                .thenApply(pair -> {
                    if (!target.fits(pair.get(0), json.names())) {
                        throw AccountOrders.unknown();
                    }
                    return pair;
                });
    }

    private CompletableFuture<List<OrderRecord>> pair(final OrderRecord one) {
        final long other = one.terms().linkedOrderId();
        return orders.find(one.account(), OrderName.of(other))
                .thenApply(two -> one.orderId() < other ? List.of(one, two) : List.of(two, one));
    }

    private ArrayNode lists(final List<OrderRecord> orders) {
        return Json.array(
                OrderListJson.pairs(orders).stream()
                        .filter(pair -> pair.size() == 2)
                        .toList(),
                json::of);
    }
}
