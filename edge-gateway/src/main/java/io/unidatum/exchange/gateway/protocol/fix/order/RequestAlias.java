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

/**
 * Gives the ClOrdID of a cancel or replace request to its order. The id of a rejected request names the order too,
 * since the client may use it before it has read the reject, but only in this gateway's memory. Thread safe.
 */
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
    private boolean isStored;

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
        if (settled.isDone()) {
            return CompletableFuture.completedFuture(null);
        }
        isStored = true;
        return aliases.assign(alias, known != null && known.isOpen() ? OrderRef.of(known.orderId()) : order);
    }

    /** Corrects the alias from the request's outcome. */
    void onOutcome(final OrderRef order, final PlacedOrder placed, final Throwable failure) {
        if (failure == null) {
            settle(OrderRef.of(placed.order().orderId()), true);
            return;
        }
        isWithdrawn = MISDIRECTED.contains(
                Failures.errorOr(failure, ApiError.INTERNAL).code());
        final boolean isInDoubt = Failures.hasCode(failure, "IN_DOUBT");
        if (isWithdrawn || order.orderId() != 0) {
            settle(order, isInDoubt);
            return;
        }
        // Otherwise a closed order may be an earlier one with the client id of an order that is still in flight.
        final boolean isClosed = Failures.hasCode(failure, "ORDER_CLOSED");
        lookups.namedNow(order)
                .thenAccept(known -> settle(
                        known != null && (known.isOpen() || isClosed) ? OrderRef.of(known.orderId()) : order,
                        isInDoubt));
    }

    private synchronized void settle(final OrderRef order, final boolean mayHaveEffect) {
        if (mayHaveEffect) {
            aliases.assign(alias, order);
        } else {
            if (isStored) {
                aliases.withdraw(alias);
            }
            if (!isWithdrawn) {
                aliases.remember(alias, order);
            }
        }
        settled.complete(order);
    }
}
