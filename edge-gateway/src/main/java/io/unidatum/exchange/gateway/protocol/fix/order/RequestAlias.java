package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.alias.Alias;
import io.unidatum.exchange.gateway.core.alias.ClientIdAliases;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.orders.PlacedOrder;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Gives the ClOrdID of a cancel or replace request to its order, whether or not the request succeeds. Thread safe. */
final class RequestAlias {
    /** The rejects after which the ClOrdID names no order, or still another one. */
    private static final Set<String> MISDIRECTED = Set.of(
            "UNKNOWN_ORDER",
            "OTHER_ORDER",
            "INVALID_CLIENT_ORDER_ID",
            "DUPLICATE_CLIENT_ORDER_ID",
            "REQUEST_ID_REUSED");

    private final CompletableFuture<OrderRef> settled = new CompletableFuture<>();
    private final OrderLookups lookups;
    private final ClientIdAliases aliases;
    private final Alias alias;
    private volatile boolean isWithdrawn;

    RequestAlias(final OrderSession session, final Alias.Kind kind, final String name) {
        this.lookups = session.lookups();
        this.aliases = lookups.aliases();
        this.alias = aliases.create(lookups.account(), kind, name);
    }

    /** Completes after the request's outcome, with the order's id if that is known by then. */
    CompletableFuture<OrderRef> settled() {
        return settled;
    }

    /** Whether the request has ended without giving its ClOrdID to an order whose id is known. */
    boolean isUnbound() {
        return isWithdrawn || settled.join().orderId() == 0;
    }

    /**
     * Gives the ClOrdID before the request's outcome, and completes when it is stored.
     *
     * @param known the order as the read model has it, or null.
     */
    synchronized CompletableFuture<Void> give(final OrderRef order, final OrderRecord known) {
        return settled.isDone()
                ? CompletableFuture.completedFuture(null)
                : aliases.assign(alias, known != null && known.isOpen() ? OrderRef.of(known.orderId()) : order);
    }

    /** Corrects the alias from the request's outcome. */
    void onOutcome(final OrderRef order, final PlacedOrder placed, final Throwable failure) {
        if (failure == null) {
            settle(OrderRef.of(placed.order().orderId()));
            return;
        }
        isWithdrawn = MISDIRECTED.contains(
                Failures.errorOr(failure, ApiError.INTERNAL).code());
        if (isWithdrawn || order.orderId() != 0) {
            settle(order);
            return;
        }
        // Otherwise a closed order may be an earlier one with the client id of an order that is still in flight.
        final boolean isClosed = Failures.hasCode(failure, "ORDER_CLOSED");
        lookups.namedNow(order)
                .thenAccept(known ->
                        settle(known != null && (known.isOpen() || isClosed) ? OrderRef.of(known.orderId()) : order));
    }

    private synchronized void settle(final OrderRef order) {
        if (isWithdrawn) {
            aliases.withdraw(alias);
        } else {
            aliases.assign(alias, order);
        }
        settled.complete(order);
    }
}
