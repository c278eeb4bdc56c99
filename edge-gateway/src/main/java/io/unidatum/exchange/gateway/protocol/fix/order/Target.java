package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.core.orders.OrderRef;
import java.util.concurrent.CompletableFuture;

/**
 * The order that a request refers to.
 *
 * @param provisional identifies the order in the journal's events until it is resolved.
 * @param resolved what to send to the cluster. For the ClOrdID of a replace in flight, it may have to wait for the
 *     order id, because a resend at another gateway must produce the same command.
 */
record Target(OrderRef provisional, CompletableFuture<OrderRef> resolved) {
    static Target of(final OrderRef order) {
        return new Target(order, CompletableFuture.completedFuture(order));
    }

    /** Returns the best reference that is known so far. */
    OrderRef now() {
        return resolved.isDone() && !resolved.isCompletedExceptionally() ? resolved.join() : provisional;
    }
}
