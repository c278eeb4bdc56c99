package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.history.OrderFinder;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Looks up what earlier attempts of a {@link PlacementRequest} have placed. Results include everything that the cluster
 * had done when the lookup began, and are empty if there is no such order. Thread safe.
 */
public final class EarlierOrders {
    private static final int MAX_LOOKUPS = 4;
    private static final long LOOKUP_PAUSE_MS = 500;

    private final OrderEntry entry;
    private final ReadModel readModel;
    private final OrderFinder finder;

    EarlierOrders(final OrderEntry entry, final ReadModel readModel, final OrderFinder finder) {
        this.entry = entry;
        this.readModel = readModel;
        this.finder = finder;
    }

    /** Finds the orders with a request's client ids, however old. Fails with IN_DOUBT after several failed lookups. */
    public CompletableFuture<List<OrderRecord>> find(final long account, final PlacementRequest placement) {
        return find(account, placement, 1);
    }

    private CompletableFuture<List<OrderRecord>> find(
            final long account, final PlacementRequest placement, final int attempt) {
        return findByLeg(account, placement, 0)
                .exceptionallyCompose(failure -> attempt == MAX_LOOKUPS
                        ? CompletableFuture.failedFuture(failure)
                        : CompletableFuture.supplyAsync(
                                        () -> find(account, placement, attempt + 1),
                                        CompletableFuture.delayedExecutor(
                                                attempt * LOOKUP_PAUSE_MS, TimeUnit.MILLISECONDS))
                                .thenCompose(Function.identity()));
    }

    /**
     * Looks up a list by the client order id of each leg in turn, because a later order may have reused the id of one
     * leg.
     */
    private CompletableFuture<List<OrderRecord>> findByLeg(
            final long account, final PlacementRequest placement, final int leg) {
        if (leg == placement.orders().size()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return newest(
                        account,
                        placement,
                        OrderRef.of(placement.orders().get(leg).clientOrderId()))
                .thenCompose(found -> found.isEmpty() || placement.hasIdsOf(found)
                        ? CompletableFuture.completedFuture(found)
                        : findByLeg(account, placement, leg + 1));
    }

    /**
     * Finds the newest order with the given id, and the rest of its list if the request is a list. A lookup that fails
     * is IN_DOUBT, because clients take any other error to mean that nothing was placed.
     */
    CompletableFuture<List<OrderRecord>> newest(
            final long account, final PlacementRequest placement, final OrderRef name) {
        return finder.latest(account, name.orderId(), name.clientOrderId())
                .thenCompose(order -> withList(placement, order))
                .exceptionally(failure -> {
                    throw ApiError.inDoubt(placement.clientOrderId());
                });
    }

    /** Finds orders matching the request that are open or were placed within the retry window. */
    CompletableFuture<List<OrderRecord>> recent(final long account, final PlacementRequest placement) {
        if (placement.clientOrderId().isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        // Usually the client order id has never been used. Limiting the search to the retry window normally avoids a
        // PostgreSQL query in that case.
        return finder.latestSince(account, placement.clientOrderId(), windowStartNs())
                .thenCompose(order -> withList(placement, order))
                .thenApply(found -> placement.mayHavePlaced(found) && isRecent(found) ? found : List.of());
    }

    /** Finds the order that was cancelled for a replacement, which may have taken over its client order id. */
    public CompletableFuture<OrderRecord> replacedBy(final OrderRecord replacement, final OrderRef name) {
        final CompletableFuture<OrderRecord> lookup = name.orderId() != 0
                ? finder.order(replacement.account(), name.orderId(), replacement.sequence())
                : closedBefore(replacement, name.clientOrderId());
        return lookup.handle((old, failure) -> {
            if (old == null) {
                throw ApiError.inDoubt(replacement.clientOrderId());
            }
            return old;
        });
    }

    private CompletableFuture<OrderRecord> closedBefore(final OrderRecord later, final String clientOrderId) {
        final OrderFilter filter =
                new OrderFilter(later.account(), 0, OrderFilter.CLOSED, clientOrderId, later.orderId(), 1);
        // Try the read model first. It nearly always has the order, and the finder would also query PostgreSQL for
        // older ones with the same id.
        return readModel
                .orders(filter, later.sequence(), OrderEntry.VIEW_WAIT)
                .thenCompose(known -> known.orders().isEmpty()
                        ? finder.orders(filter, later.sequence()).thenApply(OrderFinder.Page::orders)
                        : CompletableFuture.completedFuture(known.orders()))
                .thenApply(found -> found.isEmpty() ? null : found.get(0));
    }

    /** Adds the evicted fills of an order that was placed. Fails with IN_DOUBT if they cannot be read. */
    public CompletableFuture<OrderRecord> withFills(final OrderRecord order) {
        return finder.withEvictedFills(List.of(order)).thenApply(found -> {
            if (found.get(0).lacksFills()) {
                throw ApiError.inDoubt(order.clientOrderId());
            }
            return found.get(0);
        });
    }

    private long windowStartNs() {
        return entry.clusterTimeNs() - OrderEntry.RETRY_REACH.toNanos();
    }

    private boolean isRecent(final List<OrderRecord> orders) {
        final long sinceNs = windowStartNs();
        return orders.stream().anyMatch(order -> order.isOpen() || order.createdNs() > sinceNs);
    }

    private CompletableFuture<List<OrderRecord>> withList(final PlacementRequest placement, final OrderRecord order) {
        if (order == null) {
            return CompletableFuture.completedFuture(List.of());
        }
        return placement.isList() && order.list().id() != 0
                ? finder.list(List.of(order))
                : CompletableFuture.completedFuture(List.of(order));
    }
}
