package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.alias.Alias;
import io.unidatum.exchange.gateway.core.alias.ClientIdAliases;
import io.unidatum.exchange.gateway.core.orders.AccountCommands;
import io.unidatum.exchange.gateway.core.orders.AmendRequest;
import io.unidatum.exchange.gateway.core.orders.Cancellation;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.core.orders.OrderParser;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.orders.PlacedOrder;
import io.unidatum.exchange.gateway.core.view.InstrumentInfo;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.Side;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Places, amends and cancels orders. Thread safe. */
record SpotTrading(Core core, IdempotentOrders once, ClientIdAliases aliases, OrderListJson lists) {
    private static final int MAX_CANCELLED = 1_000;

    /** A mass cancel spends at most a quarter of its turn on the lookup, so that no later order passes it over. */
    private static final int LOOKUP_SHARE = 4;

    CompletableFuture<JsonNode> place(final Request request) {
        final ParsedOrder wanted = wanted(request);
        request.parameters().rejectUnknown();
        return place(request.countedIfPossible(core.entry()), wanted);
    }

    /** A parsed new-order request. */
    record ParsedOrder(InstrumentInfo instrument, OrderSpec order, ResponseType responseType, boolean isNamed) {}

    ParsedOrder wanted(final Request request) {
        final Parameters parameters = request.parameters();
        final boolean isNamed = parameters.has("newClientOrderId");
        final String responseType = parameters.word("newOrderRespType");
        final OrderSpec order = SpotOrderReader.read(parameters, request.caller(), core.instruments());
        return new ParsedOrder(
                core.instruments().find(order.instrumentId()),
                order,
                ResponseType.of(responseType, order.type(), order.postOnly()),
                isNamed);
    }

    /** Places a parsed order, deduplicating retries. */
    CompletableFuture<JsonNode> place(final Request request, final ParsedOrder wanted) {
        final String key = wanted.isNamed() ? once.keyOf(wanted.order()) : null;
        return once.place(request, key, once.placement(wanted.order()))
                .thenCompose(outcome -> {
                    request.turn().release();
                    return placed(outcome, wanted);
                })
                .thenApply(order -> OrderJson.placed(order, wanted.responseType()));
    }

    /**
     * Returns the placed order. For a retry with a FULL response, it also loads fills that were evicted from memory,
     * because this API cannot indicate that fills are missing.
     */
    private CompletableFuture<OrderRecord> placed(final IdempotentOrders.Outcome outcome, final ParsedOrder wanted) {
        final CompletableFuture<OrderRecord> order = outcome.orders().thenApply(orders -> orders.get(0));
        return outcome.isRepeated() && wanted.responseType() == ResponseType.FULL
                ? order.thenCompose(once.earlier()::withFills)
                : order;
    }

    /** Both orders of a replacement. */
    record Replaced(OrderRecord cancelled, OrderRecord placed) {}

    /** Cancels an order and places another in one command. If it fails with a reject, neither has happened. */
    CompletableFuture<Replaced> replace(
            final Request request, final SpotTarget target, final String restriction, final ParsedOrder wanted) {
        final OrderStatus status = requiredStatus(restriction);
        final OrderRef renamed =
                aliases.lastGiven(request.account(), target.name().clientOrderId());
        if (renamed != null) {
            // The replacement may have taken over the alias, but a retry still refers to the original order.
            final Cancellation earlier = new Cancellation(renamed, status);
            if (core.entry().hasSent(request.origin(keyOf(earlier, wanted)))) {
                return replace(request, earlier, wanted);
            }
        }
        return found(request, target, null, false)
                .thenCompose(name -> replace(request, new Cancellation(name, status), wanted));
    }

    private CompletableFuture<Replaced> replace(
            final Request request, final Cancellation old, final ParsedOrder wanted) {
        return once.replace(request, keyOf(old, wanted), old, wanted.order())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(cancelFailure(failure)))
                .thenCompose(outcome -> placed(outcome, wanted))
                .thenCompose(placed -> once.earlier()
                        .replacedBy(placed, old.order())
                        .thenApply(cancelled -> new Replaced(cancelled, placed)));
    }

    private String keyOf(final Cancellation old, final ParsedOrder wanted) {
        return wanted.isNamed() ? once.keyOf(old, wanted.order()) : null;
    }

    /** Fails as {@link #place} would, and places nothing. */
    CompletableFuture<JsonNode> test(final Request request) {
        final boolean wantsFees = request.parameters().flag("computeCommissionRates", false);
        final ParsedOrder wanted = wanted(request);
        request.parameters().rejectUnknown();
        final CompletableFuture<ObjectNode> preview = once.sized(request, wanted.order())
                .thenCompose(sized -> core.entry().test(request.caller(), sized, List.of()));
        if (!wantsFees) {
            return preview.thenApply(outcome -> Json.object());
        }
        return preview.thenCompose(outcome -> core.account(request.account(), 0, account -> {
            final Fees fees = Fees.of(account, wanted.order().instrumentId());
            final ObjectNode json = Json.object();
            json.set("standardCommissionForOrder", fees.toJson(false));
            json.set("specialCommissionForOrder", Fees.NONE.toJson(false));
            json.set("taxCommissionForOrder", Fees.NONE.toJson(false));
            json.set("discount", Fees.noDiscount(wanted.instrument()));
            return json;
        }));
    }

    CompletableFuture<JsonNode> cancel(final Request request) {
        final Parameters parameters = request.parameters();
        final InstrumentInfo instrument = parameters.market(core.instruments());
        final SpotTarget target = SpotTarget.of(parameters, "orderId", "origClientOrderId");
        final String cancelId = parameters.text("newClientOrderId");
        final String restriction = parameters.word("cancelRestrictions");
        parameters.rejectUnknown();
        return cancel(request, instrument, target, cancelId, restriction);
    }

    CompletableFuture<JsonNode> cancel(
            final Request request,
            final InstrumentInfo instrument,
            final SpotTarget target,
            final String cancelId,
            final String restriction) {
        return cancelled(request, instrument, target, restriction)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(cancelFailure(failure)))
                .thenCompose(cancelled -> cancelled.order().symbol() != null
                        ? CompletableFuture.completedFuture(cancelled.order())
                        : core.finder()
                                .order(request.account(), cancelled.order().orderId(), 0))
                .thenApply(order -> OrderJson.cancelled(order, cancelId));
    }

    private CompletableFuture<PlacedOrder> cancelled(
            final Request request, final InstrumentInfo instrument, final SpotTarget target, final String restriction) {
        final boolean isPlain = requiredStatus(restriction) == OrderStatus.NULL_VAL
                && target.clientOrderId() == null
                && aliases.lastGiven(request.account(), target.name().clientOrderId()) == null;
        return isPlain
                ? Failures.attempt(() -> aliases.cancel(request.origin(), target.name(), (origin, order) -> core.entry()
                        .cancel(origin, order, instrument)))
                : found(request, target, restriction, restriction == null)
                        .thenCompose(name -> core.entry().cancel(request.origin(), name, instrument));
    }

    /** Cancels all orders in a market and lists the newest in the response. */
    CompletableFuture<JsonNode> cancelAll(final Request request) {
        final InstrumentInfo instrument = request.parameters().market(core.instruments());
        request.parameters().rejectUnknown();
        return request.turn().awaitEarlier().thenCompose(isCurrent -> cancelAll(request, instrument, isCurrent));
    }

    /** Reports that there was nothing to cancel only if the read model is known to show all earlier requests. */
    private CompletableFuture<JsonNode> cancelAll(
            final Request request, final InstrumentInfo instrument, final boolean isCurrent) {
        // Subtract one, because the query returns up to one order more than its limit.
        final OrderFilter open = OrderFilter.open(request.account(), instrument.instrumentId(), MAX_CANCELLED - 1);
        // The orders are looked up only for the response, so neither a slow nor a stale view may prevent the cancel.
        return core.readModel()
                .orders(open, 0, core.readWait().dividedBy(LOOKUP_SHARE))
                .exceptionally(failure -> new ReadModel.Orders(List.of(), 0, 0))
                .thenCompose(before -> core.commands()
                        .massCancel(request.origin(), instrument.instrumentId(), Side.NULL_VAL, false)
                        .thenCompose(receipt -> {
                            if (AccountCommands.sparedBy(receipt) > 0) {
                                throw RejectTable.SPARED.exception();
                            }
                            if (!before.orders().isEmpty()) {
                                return core.finder()
                                        .afterMassCancel(
                                                request.account(), before, receipt.sequence(), receipt.timeNs());
                            }
                            if (isCurrent && (receipt.replayed() || AccountCommands.cancelledBy(receipt) == 0)) {
                                throw rejected();
                            }
                            return CompletableFuture.completedFuture(List.<OrderRecord>of());
                        }))
                .thenApply(this::cancelled);
    }

    private JsonNode cancelled(final List<OrderRecord> before) {
        // A replayed mass cancel has not ended the orders that were placed since.
        final List<OrderRecord> orders =
                before.stream().filter(order -> !order.isOpen()).toList();
        final ArrayNode list = Json.array();
        orders.stream()
                .filter(order -> order.list().id() == 0)
                .forEach(order -> list.add(OrderJson.cancelled(order, null)));
        OrderListJson.pairs(orders).forEach(pair -> list.add(lists.cancelled(pair, null)));
        return list;
    }

    /** Reduces an order's quantity without losing its queue priority. */
    CompletableFuture<JsonNode> amend(final Request request) {
        final Parameters parameters = request.parameters();
        final InstrumentInfo instrument = parameters.market(core.instruments());
        final SpotTarget target = SpotTarget.of(parameters, "orderId", "origClientOrderId");
        final long quantity = parameters.requiredAmount("newQty");
        final String newName = parameters.text("newClientOrderId");
        if (newName != null) {
            OrderParser.checkClientOrderId(newName);
        }
        parameters.rejectUnknown();
        final Request counted = request.counted(core.entry());
        if (newName == null) {
            return request.turn().afterEarlier(() -> amend(counted, instrument, target, quantity, null));
        }
        // A cancel by the new id may follow at once, and must know to wait for this request.
        final Alias alias = aliases.create(request.account(), Alias.Kind.ORDER, newName);
        aliases.assign(alias, target.name());
        return request.turn()
                .afterEarlier(() -> amend(counted, instrument, target, quantity, alias))
                .exceptionallyCompose(failure -> Failures.hasCode(failure, "IN_DOUBT")
                        ? CompletableFuture.failedFuture(failure)
                        : aliases.withdraw(alias).thenCompose(withdrawn -> CompletableFuture.failedFuture(failure)));
    }

    /** The alias is null if the order keeps its id. */
    private CompletableFuture<JsonNode> amend(
            final Request request,
            final InstrumentInfo instrument,
            final SpotTarget target,
            final long quantity,
            final Alias alias) {
        return found(request, target, null, false)
                .thenCompose(name -> core.readModel().orderNow(request.account(), name.orderId(), name.clientOrderId()))
                .thenCompose(known -> {
                    if (known == null || !known.isOpen() || !known.symbol().equals(instrument.symbol())) {
                        throw rejected();
                    }
                    if (quantity > known.quantity()) {
                        throw ApiError.unsupported("an order can only be made smaller here: cancel and replace it");
                    }
                    final OrderRef name = OrderRef.of(known.orderId());
                    final CompletableFuture<Void> stored =
                            alias == null ? CompletableFuture.completedFuture(null) : aliases.assign(alias, name);
                    return stored.thenCompose(done ->
                                    core.entry().amend(request.origin(), name, new AmendRequest(0, quantity, 0)))
                            .thenApply(amended -> OrderJson.amended(
                                    amended.order().symbol() == null ? known : amended.order(),
                                    alias == null ? null : alias.key().name()));
                });
    }

    /**
     * Resolves the target order and checks the cancel restriction. Earlier requests can change which order a client
     * order id refers to, so a lookup by that id waits for their responses.
     *
     * @param isUrgent whether to go on if those responses are late.
     */
    private CompletableFuture<OrderRef> found(
            final Request request, final SpotTarget target, final String restriction, final boolean isUrgent) {
        final OrderStatus needed = requiredStatus(restriction);
        final boolean isById = target.name().orderId() != 0;
        final OrderRef given = aliases.lastGiven(
                request.account(),
                isById ? target.clientOrderId() : target.name().clientOrderId());
        final boolean dependsOnEarlier =
                isById ? given != null && given.orderId() == 0 : given != null || needed != OrderStatus.NULL_VAL;
        if (!dependsOnEarlier) {
            return lookUp(request, target, needed);
        }
        return isUrgent
                ? request.turn().preferablyAfterEarlier(() -> lookUp(request, target, needed))
                : request.turn().afterEarlier(() -> lookUp(request, target, needed));
    }

    /** An order that the read model does not have is left to the cluster. */
    private CompletableFuture<OrderRef> lookUp(
            final Request request, final SpotTarget target, final OrderStatus needed) {
        final long account = request.account();
        final OrderRef name = target.name();
        if (name.orderId() != 0 && needed == OrderStatus.NULL_VAL && target.clientOrderId() == null) {
            return CompletableFuture.completedFuture(name);
        }
        // A restriction is judged here, so the read model must show what the cluster has executed so far.
        final CompletableFuture<?> caughtUp =
                needed == OrderStatus.NULL_VAL ? CompletableFuture.completedFuture(null) : catchUp(account);
        final CompletableFuture<OrderRecord> lookup = caughtUp.thenCompose(done -> name.orderId() != 0
                ? core.readModel().orderNow(account, name.orderId(), "")
                : aliases.findNow(account, name.clientOrderId()));
        return lookup.thenCompose(known -> {
            if (known == null) {
                return CompletableFuture.completedFuture(name);
            }
            return target.fits(known, Alias.Kind.ORDER, aliases).thenApply(fits -> {
                if (!fits) {
                    throw rejected();
                }
                if (needed != OrderStatus.NULL_VAL && known.status() != needed) {
                    throw ApiError.badRequest("CANCEL_RESTRICTED", "the order is not " + needed);
                }
                // Unless this request has waited for earlier ones, one of them may be reusing a closed order's alias.
                final boolean isCertain = known.isOpen() || aliases.lastGiven(account, name.clientOrderId()) != null;
                if (!isCertain || name.isOf(known)) {
                    return name;
                }
                // The cluster spares no order that is named by its id.
                core.entry().requireNotSpared(request.time(), known);
                return OrderRef.of(known.orderId());
            });
        });
    }

    private CompletableFuture<?> catchUp(final long account) {
        final ReadModel readModel = core.readModel();
        return readModel.journalEnd().thenCompose(end -> readModel.query(account, end, core.readWait(), view -> end));
    }

    private static OrderStatus requiredStatus(final String restriction) {
        return switch (restriction == null ? "" : restriction) {
            case "" -> OrderStatus.NULL_VAL;
            case "ONLY_NEW" -> OrderStatus.NEW;
            case "ONLY_PARTIALLY_FILLED" -> OrderStatus.PARTIALLY_FILLED;
            default ->
                throw ApiError.badRequest(
                        "INVALID_RESTRICTION", "cancelRestrictions must be ONLY_NEW or ONLY_PARTIALLY_FILLED");
        };
    }

    static ApiException rejected() {
        return ApiError.badRequest("CANCEL_REJECTED", "there is no such open order");
    }

    /** Maps closed and unknown orders to one error, because the spot API does not distinguish them. */
    private static Throwable cancelFailure(final Throwable failure) {
        return Failures.hasCode(failure, "ORDER_CLOSED") || Failures.hasCode(failure, "UNKNOWN_ORDER")
                ? rejected()
                : Failures.cause(failure);
    }
}
