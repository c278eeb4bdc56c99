package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.json.OrderService;
import io.unidatum.exchange.sbe.common.OrderStatus;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** REST endpoints for placing, amending, cancelling and querying orders. Thread safe. */
record OrderEndpoints(Core core, OrderService orders) {
    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 500;

    CompletableFuture<Reply> place(final ApiRequest request) {
        return orders.place(request.origin(Access.TRADE), request.json()).thenApply(Reply::of);
    }

    CompletableFuture<Reply> test(final ApiRequest request) {
        return orders.test(Access.TRADE.require(request.caller()), request.json())
                .thenApply(Reply::ok);
    }

    CompletableFuture<Reply> placeOco(final ApiRequest request) {
        return orders.placeOco(request.origin(Access.TRADE), request.json()).thenApply(Reply::of);
    }

    CompletableFuture<Reply> batch(final ApiRequest request) {
        return orders.batch(request.origin(Access.CANCEL), request.json()).thenApply(Reply::of);
    }

    CompletableFuture<Reply> cancel(final ApiRequest request) {
        return cancel(request, OrderRef.of(request.idInPath("id")));
    }

    private CompletableFuture<Reply> cancel(final ApiRequest request, final OrderRef target) {
        return orders.cancel(request.origin(Access.CANCEL), target, request.query("symbol"))
                .thenApply(Reply::of);
    }

    /** Cancels the order named in the query, or all orders that match its filters. */
    CompletableFuture<Reply> cancelMany(final ApiRequest request) {
        final String symbol = request.query("symbol");
        final String side = request.query("side");
        final String all = request.query("all");
        final OrderRef one = request.orderInQuery();
        if (one != null) {
            if (side != null || all != null || request.flag("firm")) {
                throw ApiError.badRequest(
                        "INVALID_PARAMETER",
                        "order_id and client_order_id name one order: leave out side, all and firm");
            }
            return cancel(request, one);
        }
        if (request.endsInSlash()) {
            throw ApiError.badRequest(
                    "MISSING_FIELD",
                    "the order id after the slash is missing; to cancel many orders, leave out the slash");
        }
        if (all != null && !"true".equals(all)) {
            throw ApiError.badRequest("INVALID_PARAMETER", "all must be true, or left out");
        }
        if (symbol == null && side == null && all == null) {
            throw ApiError.badRequest(
                    "MISSING_FIELD",
                    "name the orders: /api/v1/orders/{id}, ?order_id=, ?client_order_id=, ?symbol= and/or "
                            + "?side=, or ?all=true");
        }
        return orders.cancelMany(request.origin(Access.CANCEL), symbol, side, request.flag("firm"))
                .thenApply(Reply::of);
    }

    CompletableFuture<Reply> amend(final ApiRequest request) {
        return amend(request, OrderRef.of(request.idInPath("id")));
    }

    CompletableFuture<Reply> amendNamed(final ApiRequest request) {
        final OrderRef target = request.orderInQuery();
        if (target == null) {
            throw ApiError.badRequest("MISSING_FIELD", "name the order: /api/v1/orders/{id} or ?client_order_id=");
        }
        return amend(request, target);
    }

    private CompletableFuture<Reply> amend(final ApiRequest request, final OrderRef target) {
        return orders.amend(request.origin(Access.TRADE), target, request.json())
                .thenApply(Reply::of);
    }

    CompletableFuture<Reply> get(final ApiRequest request) {
        return core.finder()
                .order(request.reader().account(), request.idInPath("id"), request.minSequence())
                .thenApply(found -> {
                    if (found == null) {
                        throw new ApiException(404, "UNKNOWN_ORDER", "your account has no order with this id");
                    }
                    return Reply.ok(LazyJson.of(found.rows(), found::toJson));
                });
    }

    CompletableFuture<Reply> list(final ApiRequest request) {
        final long account = request.reader().account();
        final OrderFilter filter = new OrderFilter(
                account,
                core.instruments().idOrAll(request.query("symbol")),
                statuses(request.query("status")),
                request.query("client_order_id"),
                SpanParameters.of(request, DEFAULT_LIMIT, MAX_LIMIT));
        return core.history().orders(filter, request.minSequence()).thenApply(page -> {
            final JsonNode rows = LazyJson.array(page.rows(), OrderRecord::rows, OrderRecord::toJson);
            return SpanParameters.withCursor(
                    Json.object().set("orders", rows), filter.span(), page, OrderRecord::orderId);
        });
    }

    private static Set<OrderStatus> statuses(final String text) {
        if (text == null) {
            return EnumSet.allOf(OrderStatus.class);
        }
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "all" -> EnumSet.allOf(OrderStatus.class);
            case "open" -> OrderFilter.OPEN;
            case "closed" -> OrderFilter.CLOSED;
            case "new" -> EnumSet.of(OrderStatus.NEW);
            case "partially_filled" -> EnumSet.of(OrderStatus.PARTIALLY_FILLED);
            case "filled" -> EnumSet.of(OrderStatus.FILLED);
            case "cancelled" -> EnumSet.of(OrderStatus.CANCELLED);
            case "rejected" -> EnumSet.of(OrderStatus.REJECTED);
            case "expired" -> EnumSet.of(OrderStatus.EXPIRED);
            default ->
                throw ApiError.badRequest(
                        "INVALID_PARAMETER", "status must be open, closed, all or the name of one status");
        };
    }
}
