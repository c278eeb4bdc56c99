package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.history.OrderFinder;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.protocol.OrderSpec;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Turns the outcome of a command into the orders that it has placed or changed. Their terms and fills come from the
 * read model, once that has reached the outcome's last event. Thread safe; never blocks.
 *
 * <p>If the command was rejected, the result fails with an {@link ApiException}.
 */
record OrderReadBack(ReadModel readModel, OrderFinder orders, AcceptedOrders accepted) {
    CompletableFuture<PlacedOrder> ofOrder(final OrderSpec order, final CommandResult result) {
        return result.accepted() ? committed(() -> accepted.ofRequest(order, result), result) : rejected(result);
    }

    CompletableFuture<List<PlacedOrder>> ofPair(final OrderListRequest pair, final CommandResult result) {
        if (!result.accepted()) {
            return rejected(result);
        }
        return firstOfList(() -> accepted.ofPair(pair, 0, result), result)
                .thenCombine(further(accepted.ofPair(pair, 1, result), result), List::of);
    }

    CompletableFuture<List<PlacedOrder>> ofList(final OrderListRequest list, final CommandResult result) {
        if (!result.accepted()) {
            return rejected(result);
        }
        final List<CompletableFuture<PlacedOrder>> each = new ArrayList<>();
        each.add(firstOfList(() -> accepted.ofList(list, 0, result), result));
        for (int i = 1; i < list.orders().size(); i++) {
            each.add(further(accepted.ofList(list, i, result), result));
        }
        return CompletableFuture.allOf(each.toArray(CompletableFuture[]::new))
                .thenApply(done -> each.stream().map(CompletableFuture::join).toList());
    }

    CompletableFuture<List<PlacedOrder>> ofBatchEntry(final BatchEntry entry, final CommandResult result) {
        if (entry instanceof BatchEntry.Place place) {
            return ofOrder(place.order(), result).thenApply(List::of);
        }
        if (entry instanceof BatchEntry.PlaceOco oco) {
            return ofPair(oco.orders(), result);
        }
        if (entry instanceof BatchEntry.Cancel cancel) {
            return ofCancel(cancel.target(), result).thenApply(List::of);
        }
        return ofChange(((BatchEntry.Amend) entry).target(), result).thenApply(List::of);
    }

    /**
     * Returns the order after a cancel. EXPIRED_COMMAND here means that the order was newer than the cancel, and was
     * spared.
     */
    CompletableFuture<PlacedOrder> ofCancel(final OrderRef target, final CommandResult result) {
        return result.rejectReason() == RejectReason.EXPIRED_COMMAND
                ? CompletableFuture.failedFuture(RejectTable.SPARED.exception())
                : ofChange(target, result);
    }

    /** Returns the order after a cancel or an amendment. */
    CompletableFuture<PlacedOrder> ofChange(final OrderRef target, final CommandResult result) {
        if (result.rejectReason() == RejectReason.UNSUPPORTED) {
            return CompletableFuture.failedFuture(ApiError.unsupported(
                    "this order is linked: only the prices of exits and shrinking pairs can be amended"));
        }
        if (result.rejectReason() == RejectReason.UNKNOWN_ORDER) {
            return orders.closedOrder(result.account(), target.orderId(), target.clientOrderId())
                    .thenApply(closed -> {
                        throw unknown(closed);
                    });
        }
        return result.accepted() ? committed(() -> AcceptedOrders.ofChange(result), result) : rejected(result);
    }

    /** Reads the committed order from the read model, falling back to {@code known} if that lags. */
    private CompletableFuture<PlacedOrder> committed(final Supplier<OrderRecord> known, final CommandResult result) {
        return lookUp(result.orderId(), result).handle((found, failure) -> {
            if (failure != null) {
                // The command is committed regardless. This account's reads wait until the read model has
                // caught up.
                readModel.expect(result.account(), result.lastSequence());
            }
            final OrderRecord order = found == null ? known.get() : AcceptedOrders.asOf(found, result);
            return new PlacedOrder(order, result.replayed(), found != null);
        });
    }

    /**
     * Returns the first order of a list. For a retry, it returns the order's current state, as for the other orders,
     * because the cached outcome could make a closed list look open.
     */
    private CompletableFuture<PlacedOrder> firstOfList(final Supplier<OrderRecord> known, final CommandResult result) {
        if (!result.replayed()) {
            return committed(known, result);
        }
        return further(known.get(), result)
                .thenApply(
                        first -> new PlacedOrder(first.order().until(result.lastSequence()), true, first.complete()));
    }

    /** Reads an order of a list from the read model, since the outcome describes only the first. */
    private CompletableFuture<PlacedOrder> further(final OrderRecord known, final CommandResult result) {
        return lookUp(known.orderId(), result)
                .handle((found, failure) ->
                        new PlacedOrder(found == null ? known : found, result.replayed(), found != null));
    }

    /** Reads an order of an accepted command. By the time of a retry, the order or its fills may have been evicted. */
    private CompletableFuture<OrderRecord> lookUp(final long orderId, final CommandResult result) {
        return readModel
                .order(result.account(), orderId, result.lastSequence(), OrderEntry.VIEW_WAIT)
                .thenCompose(found -> found == null || result.replayed() && found.lacksFills()
                        ? orders.order(result.account(), orderId, result.lastSequence())
                        : CompletableFuture.completedFuture(found));
    }

    private static <T> CompletableFuture<T> rejected(final CommandResult result) {
        return CompletableFuture.failedFuture(
                RejectTable.of(result.rejectReason()).exception());
    }

    private static ApiException unknown(final OrderRecord closed) {
        if (closed != null) {
            return ApiError.conflict(
                    "ORDER_CLOSED",
                    "the order is already " + OrderRecord.name(closed.status()) + " and cannot be changed");
        }
        return RejectTable.of(RejectReason.UNKNOWN_ORDER).exception();
    }
}
