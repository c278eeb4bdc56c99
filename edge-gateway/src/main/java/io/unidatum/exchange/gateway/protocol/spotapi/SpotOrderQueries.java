package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.alias.Alias;
import io.unidatum.exchange.gateway.core.alias.ClientIdAliases;
import io.unidatum.exchange.gateway.core.history.FillFilter;
import io.unidatum.exchange.gateway.core.history.Page;
import io.unidatum.exchange.gateway.core.history.TradingHistory;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.sbe.common.OrderStatus;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Spot API queries for an account's current and past orders and fills. Thread safe. */
record SpotOrderQueries(Core core, ClientIdAliases aliases) {
    private static final int MAX_OPEN = 100_000;

    CompletableFuture<JsonNode> order(final Request request) {
        final Parameters parameters = request.parameters();
        final InstrumentInfo instrument = parameters.market(core.instruments());
        final SpotTarget target = SpotTarget.of(parameters, "orderId", "origClientOrderId");
        parameters.rejectUnknown();
        return find(request.account(), target.name()).thenCompose(found -> {
            if (found == null || !instrument.symbol().equals(found.symbol())) {
                throw unknown();
            }
            return target.fits(found, Alias.Kind.ORDER, aliases).thenApply(fits -> {
                if (!fits) {
                    throw ApiError.badRequest("OTHER_CLIENT_ORDER_ID", "the order has another client order id");
                }
                return OrderJson.found(found);
            });
        });
    }

    CompletableFuture<JsonNode> open(final Request request) {
        final int instrumentId = core.instruments().idOrAll(request.parameters().text("symbol"));
        request.parameters().rejectUnknown();
        return open(request.account(), instrumentId).thenApply(orders -> LazyJson.array(orders, OrderJson::found));
    }

    CompletableFuture<JsonNode> all(final Request request) {
        final Parameters parameters = request.parameters();
        final InstrumentInfo instrument = parameters.market(core.instruments());
        final int limit = parameters.limit(500, TradingHistory.MAX_ROWS);
        final Span span = MarketHistory.span(parameters, "orderId", limit);
        parameters.rejectUnknown();
        return past(request.account(), instrument.instrumentId(), span)
                .thenApply(orders -> LazyJson.array(orders, OrderJson::found));
    }

    CompletableFuture<JsonNode> fills(final Request request) {
        final Parameters parameters = request.parameters();
        final InstrumentInfo instrument = parameters.market(core.instruments());
        final int limit = parameters.limit(500, TradingHistory.MAX_ROWS);
        final long orderId = parameters.number("orderId", -1, 0);
        final Span span = MarketHistory.span(parameters, "fromId", limit);
        parameters.rejectUnknown();
        if (orderId == 0) {
            // No order has id 0, but the filter would treat it as a wildcard.
            return CompletableFuture.completedFuture(Json.array());
        }
        return core.history()
                .fills(
                        new FillFilter(request.account(), false, instrument.instrumentId(), Math.max(0, orderId), span),
                        0)
                .thenApply(page -> {
                    final List<Fill> fills = whole(page, span).stream()
                            .sorted(Comparator.comparingLong(Fill::tradeId))
                            .toList();
                    return LazyJson.array(fills, fill -> TradeJson.fill(fill, instrument));
                });
    }

    /** Finds an order by id, client id or alias. Completes with null if there is none. */
    CompletableFuture<OrderRecord> find(final long account, final OrderRef name) {
        if (name.orderId() != 0) {
            return core.finder().order(account, name.orderId(), 0);
        }
        final OrderFilter named =
                new OrderFilter(account, 0, EnumSet.allOf(OrderStatus.class), name.clientOrderId(), Long.MAX_VALUE, 1);
        return core.finder()
                .orders(named, 0)
                .thenApply(
                        page -> page.orders().isEmpty() ? null : page.orders().get(0))
                .thenCompose(own -> aliases.find(account, Alias.Kind.ORDER, name.clientOrderId(), own));
    }

    /** An account's open orders, oldest first; instrument 0 stands for all instruments. */
    CompletableFuture<List<OrderRecord>> open(final long account, final int instrumentId) {
        final OrderFilter open = OrderFilter.open(account, instrumentId, MAX_OPEN);
        return core.readModel().allOpen(open, 0, core.readWait()).thenApply(SpotOrderQueries::oldestFirst);
    }

    /** An account's orders of any status, oldest first; instrument 0 stands for all instruments. */
    CompletableFuture<List<OrderRecord>> past(final long account, final int instrumentId, final Span span) {
        final OrderFilter filter = new OrderFilter(account, instrumentId, EnumSet.allOf(OrderStatus.class), null, span);
        return core.history().orders(filter, 0).thenApply(page -> oldestFirst(whole(page, span)));
    }

    static ApiException unknown() {
        return new ApiException(404, "UNKNOWN_ORDER", "your account has no such order");
    }

    /** Fails for a possibly incomplete page, because the spot API cannot flag partial results. */
    private static <T> List<T> whole(final Page<T> page, final Span span) {
        if (page.warning() != null) {
            throw ApiError.unavailable("HISTORY_UNAVAILABLE", page.warning());
        }
        return page.rowsUnlessArchived(span);
    }

    private static List<OrderRecord> oldestFirst(final List<OrderRecord> orders) {
        return orders.stream()
                .sorted(Comparator.comparingLong(OrderRecord::orderId))
                .toList();
    }
}
