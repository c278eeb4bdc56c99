package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.alias.Alias;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.core.orders.ListCancel;
import io.unidatum.exchange.gateway.core.orders.OrderListRequest;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Spot API operations on order lists. A list has the id of its first order and, by default, also that order's client
 * id. Thread safe.
 */
record SpotOrderLists(Core core, IdempotentOrders once, SpotOrderQueries orders, OrderListJson json) {
    CompletableFuture<JsonNode> place(final Request request, final Function<NewLists, OrderListRequest> reader) {
        final OrderListRequest list = reader.apply(new NewLists(request, core.instruments()));
        final String name = list.clientListId();
        final String firstName = list.first().clientOrderId();
        final String word = request.parameters().word("newOrderRespType");
        final ResponseType type = word == null ? ResponseType.RESULT : ResponseType.of(word, OrderType.LIMIT, true);
        request.parameters().rejectUnknown();
        final Alias alias = name.isEmpty() || name.equals(firstName)
                ? null
                : json.aliases().create(request.account(), Alias.Kind.LIST, name);
        final Request counted = request.countedIfPossible(core.entry());
        final String key = firstName.isEmpty() ? null : once.keyOf(list);
        return once.checkStop(request, list)
                .thenCompose(earlier -> {
                    if (earlier != null) {
                        return earlier.orders();
                    }
                    if (alias != null) {
                        // The journal event may arrive before the response with the list's id.
                        json.aliases().assign(alias, OrderRef.of(firstName));
                    }
                    return once.place(counted, key, once.placement(list))
                            .exceptionallyCompose(SpotOrderLists::refused)
                            .thenCompose(outcome -> {
                                request.turn().release();
                                return outcome.orders();
                            });
                })
                .<JsonNode>thenApply(whole -> {
                    if (alias != null) {
                        json.aliases().assign(alias, OrderRef.of(OrderJson.listId(whole.get(0))));
                    }
                    return json.placed(whole, type);
                })
                .whenComplete((placed, failure) -> {
                    if (alias != null && failure != null && !Failures.hasCode(failure, "IN_DOUBT")) {
                        json.aliases().withdraw(alias);
                    }
                });
    }

    /** Maps WOULD_TRIGGER to INVALID_OCO, because the spot API reports it as a wrong price relationship. */
    private static CompletableFuture<IdempotentOrders.Outcome> refused(final Throwable failure) {
        return CompletableFuture.failedFuture(
                Failures.hasCode(failure, RejectReason.WOULD_TRIGGER.name())
                        ? RejectTable.of(RejectReason.INVALID_OCO).exception()
                        : Failures.cause(failure));
    }

    CompletableFuture<JsonNode> cancel(final Request request) {
        final Parameters parameters = request.parameters();
        final String symbol = parameters.required("symbol");
        final SpotTarget target = SpotTarget.of(parameters, "orderListId", "listClientOrderId");
        final String cancelId = parameters.text("newClientOrderId");
        parameters.rejectUnknown();
        final CompletableFuture<List<OrderRecord>> found = target.name().orderId() != 0
                ? whole(request.account(), target)
                : request.turn().preferablyAfterEarlier(() -> whole(request.account(), target));
        return found.thenCompose(whole -> {
                    if (!whole.get(0)
                            .symbol()
                            .equals(core.instruments().require(symbol).symbol())) {
                        throw SpotTrading.rejected();
                    }
                    final OrderRecord open = ListCancel.target(whole).orElseThrow(SpotTrading::rejected);
                    if (target.name().orderId() == 0) {
                        core.entry().requireNotSpared(request.time(), open);
                    }
                    return core.entry().cancel(request.origin(), OrderRef.of(open.orderId()));
                })
                .thenCompose(cancelled -> whole(
                        request.account(),
                        new SpotTarget(OrderRef.of(cancelled.order().orderId()), null)))
                .thenApply(whole -> json.cancelled(whole, cancelId));
    }

    CompletableFuture<JsonNode> find(final Request request) {
        final SpotTarget target = SpotTarget.of(request.parameters(), "orderListId", "origClientOrderId");
        request.parameters().rejectUnknown();
        return whole(request.account(), target).thenApply(json::of);
    }

    CompletableFuture<JsonNode> open(final Request request) {
        request.parameters().rejectUnknown();
        return orders.open(request.account(), 0).thenCompose(this::lists);
    }

    CompletableFuture<JsonNode> all(final Request request) {
        final int limit = request.parameters().limit(500, TradingHistory.MAX_ROWS);
        // The limit counts lists, so it must not bound the orders among which they are found.
        final Span span = MarketHistory.span(request.parameters(), "fromId", TradingHistory.MAX_ROWS);
        request.parameters().rejectUnknown();
        return orders.past(request.account(), 0, span).thenCompose(found -> lists(within(span, limit, found)));
    }

    /** Returns the orders of the span's first or last lists, without a list that began before the span's first id. */
    private static List<OrderRecord> within(final Span span, final int limit, final List<OrderRecord> found) {
        final List<List<OrderRecord>> lists = OrderListJson.pairs(found).stream()
                .filter(list -> OrderJson.listId(list.get(0)) >= span.fromId())
                .toList();
        return lists.stream()
                .skip(span.oldestFirst() ? 0 : Math.max(0, lists.size() - limit))
                .limit(limit)
                .flatMap(List::stream)
                .toList();
    }

    /** Returns all orders of a list, sorted by id. */
    private CompletableFuture<List<OrderRecord>> whole(final long account, final SpotTarget target) {
        return oneOf(account, target.name())
                .thenCompose(one -> {
                    if (one == null || one.list().id() == 0) {
                        throw SpotOrderQueries.unknown();
                    }
                    return core.finder().list(List.of(one));
                })
                .thenCompose(whole -> whole.get(0).list().clientId().equals(target.clientOrderId())
                        ? CompletableFuture.completedFuture(whole)
                        : target.fits(whole.get(0), Alias.Kind.LIST, json.aliases())
                                .thenApply(fits -> {
                                    if (!fits) {
                                        throw SpotOrderQueries.unknown();
                                    }
                                    return whole;
                                }));
    }

    /** Finds an order of a list by the list's id or client id, or by an id of that order. */
    private CompletableFuture<OrderRecord> oneOf(final long account, final OrderRef name) {
        if (name.orderId() != 0) {
            return orders.find(account, name);
        }
        return json.aliases()
                .findList(account, name.clientOrderId(), 0)
                .thenCompose(one -> one == null ? orders.find(account, name) : CompletableFuture.completedFuture(one));
    }

    private CompletableFuture<JsonNode> lists(final List<OrderRecord> found) {
        return core.finder().lists(OrderListJson.pairs(found)).thenApply(lists -> LazyJson.array(lists, json::of));
    }
}
