package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.alias.Alias;
import io.unidatum.exchange.gateway.core.alias.ClientIdAliases;
import io.unidatum.exchange.gateway.core.orders.ListCancel;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Finds the orders that an account's FIX requests refer to. Thread safe. */
record OrderLookups(Core core, ClientIdAliases aliases, long account) {
    private static final Duration VIEW_WAIT = Duration.ofSeconds(1);

    /** Returns the order from the read model, or null if it is not there. */
    CompletableFuture<OrderRecord> now(final OrderRef order) {
        return core.readModel()
                .orderNow(account, order.orderId(), order.clientOrderId())
                .exceptionally(failure -> null);
    }

    /** Like {@link #now}, but a client order id may also be an alias. */
    CompletableFuture<OrderRecord> namedNow(final OrderRef order) {
        return order.orderId() != 0
                ? now(order)
                : aliases.findNow(account, order.clientOrderId()).exceptionally(failure -> null);
    }

    /** Replaces the alias of an open order, which the cluster would not know, by its order id. */
    CompletableFuture<OrderRef> resolve(final OrderRef order) {
        return order.orderId() != 0
                ? CompletableFuture.completedFuture(order)
                : namedNow(order)
                        .thenApply(known -> known != null && known.isOpen() && !order.isOf(known)
                                ? OrderRef.of(known.orderId())
                                : order);
    }

    /** Looks up an order after the read model has caught up with the cluster. */
    CompletableFuture<OrderRecord> caughtUp(final OrderRef order) {
        return core.readModel()
                .journalEnd()
                .thenCompose(
                        end -> core.readModel().find(account, order.orderId(), order.clientOrderId(), end, VIEW_WAIT))
                .thenApply(found ->
                        found.orders().isEmpty() ? null : found.orders().get(0));
    }

    /** Finds an order by any id that it has ever had, or by that of a cancel. Null means that there is none. */
    CompletableFuture<OrderRecord> latest(final OrderRef order) {
        final String name = order.clientOrderId();
        final CompletableFuture<OrderRecord> placed = core.finder().latest(account, order.orderId(), name);
        if (name.isEmpty()) {
            return placed;
        }
        return placed.thenCompose(own -> aliases.find(account, Alias.Kind.ORDER, name, own))
                .thenCompose(found -> found != null
                        ? CompletableFuture.completedFuture(found)
                        : aliases.find(account, Alias.Kind.CANCEL, name, null));
    }

    /** Finds the order whose cancel ends a list, or the first one if the list has ended. */
    CompletableFuture<OrderRef> endOfList(final String name) {
        return core.readModel()
                .journalEnd()
                .thenCompose(end -> aliases.findList(account, name, end))
                .thenCompose(one -> {
                    if (one == null) {
                        throw new ApiException(404, "UNKNOWN_ORDER", "no list has this OrigClListID (25015)");
                    }
                    return core.finder().list(List.of(one));
                })
                .thenApply(list ->
                        OrderRef.of(ListCancel.target(list).orElse(list.get(0)).orderId()));
    }
}
