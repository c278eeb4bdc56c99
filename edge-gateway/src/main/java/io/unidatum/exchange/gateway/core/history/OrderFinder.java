package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.core.view.Span;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/**
 * Finds an account's orders in the read model or, if they have been evicted, in PostgreSQL. It reports an order as
 * absent only if that is certain, and otherwise fails with 503 HISTORY_UNAVAILABLE. Thread safe.
 */
public final class OrderFinder {
    private final ReadModel readModel;
    private final History history;
    private final Duration wait;

    /**
     * A page of orders.
     *
     * @param orders in the requested sort order, with one extra if there is a further page.
     * @param warning explains why the page may be incomplete; otherwise null.
     */
    public record Page(List<OrderRecord> orders, String warning, long sequence) {}

    /**
     * Creates a finder.
     *
     * @param history of closed orders, null if there is none.
     * @param wait the maximum time for the read model or the ledger to catch up.
     */
    public OrderFinder(final ReadModel readModel, final History history, final Duration wait) {
        this.readModel = readModel;
        this.history = history;
        this.wait = wait;
    }

    /** Returns an order with all available fills, as of {@code minSequence} or later; null if it does not exist. */
    public CompletableFuture<OrderRecord> order(final long account, final long orderId, final long minSequence) {
        return find(account, orderId, null, minSequence).thenCompose(this::withAllFills);
    }

    /**
     * Looks up an order that the cluster has just reported as not open.
     *
     * @param clientOrderId used only if {@code orderId} is 0.
     * @return the closed order, or null if the account never had it.
     */
    public CompletableFuture<OrderRecord> closedOrder(
            final long account, final long orderId, final String clientOrderId) {
        return find(account, orderId, clientOrderId, 0).thenCompose(found -> {
            if (found != null && !found.isOpen()) {
                return CompletableFuture.completedFuture(found);
            }
            // The read model may lag the cluster. Retry once it has caught up.
            return latest(account, orderId, clientOrderId)
                    .thenApply(later -> later == null || later.isOpen() ? null : later);
        });
    }

    /** Returns the newest matching order as of the end of the journal, or null if there is none. */
    public CompletableFuture<OrderRecord> latest(final long account, final long orderId, final String clientOrderId) {
        return readModel.journalEnd().thenCompose(end -> find(account, orderId, clientOrderId, end));
    }

    /** Given some orders of one list, returns all of them in the list's order. */
    public CompletableFuture<List<OrderRecord>> list(final List<OrderRecord> some) {
        final OrderRecord one = some.get(0);
        final List<CompletableFuture<OrderRecord>> legs = LongStream.range(
                        one.list().id(), one.list().id() + one.list().size())
                .mapToObj(id -> some.stream()
                        .filter(order -> order.orderId() == id)
                        .findFirst()
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> order(one.account(), id, 0)))
                .toList();
        return CompletableFuture.allOf(legs.toArray(CompletableFuture[]::new)).thenApply(done -> legs.stream()
                .map(CompletableFuture::join)
                .filter(Objects::nonNull)
                .toList());
    }

    /**
     * Returns a page of an account's orders.
     *
     * @return the page; fails if a lookup by client order id finds nothing while the history is unavailable.
     */
    public CompletableFuture<Page> orders(final OrderFilter filter, final long minSequence) {
        return readModel.orders(filter, minSequence, wait).thenCompose(known -> {
            if (known.isComplete()) {
                return CompletableFuture.completedFuture(
                        new Page(known.orders(), readModel.warning(), known.sequence()));
            }
            return closedOrders(filter, known).handle((older, failure) -> {
                if (failure == null) {
                    return new Page(merge(filter.span(), known.orders(), older), readModel.warning(), known.sequence());
                }
                final ApiException reason = reason(failure);
                if (filter.clientOrderId() != null && known.orders().isEmpty()) {
                    throw reason;
                }
                return new Page(
                        known.orders(),
                        "closed orders may be missing: " + reason.error().message(),
                        known.sequence());
            });
        });
    }

    private CompletableFuture<OrderRecord> find(
            final long account, final long orderId, final String clientOrderId, final long minSequence) {
        return readModel
                .find(account, orderId, clientOrderId, minSequence, wait)
                .thenCompose(known -> {
                    if (!known.orders().isEmpty()) {
                        return CompletableFuture.completedFuture(known.orders().get(0));
                    }
                    if (known.isComplete()) {
                        return CompletableFuture.completedFuture(null);
                    }
                    if (orderId == 0) {
                        final OrderFilter filter =
                                new OrderFilter(account, 0, OrderFilter.CLOSED, clientOrderId, Long.MAX_VALUE, 1);
                        return closedOrders(filter, known).thenApply(found -> found.isEmpty() ? null : found.get(0));
                    }
                    return history == null ? noHistory() : history.order(account, orderId, need(known));
                });
    }

    private CompletableFuture<List<OrderRecord>> closedOrders(final OrderFilter filter, final ReadModel.Orders known) {
        return history == null ? noHistory() : history.closedOrders(filter, need(known), known.sequence());
    }

    private History.Need need(final ReadModel.Orders known) {
        return new History.Need(known.maxMissingSequence(), wait);
    }

    private CompletableFuture<OrderRecord> withAllFills(final OrderRecord order) {
        if (order == null || order.hasAllFills() || history == null) {
            return CompletableFuture.completedFuture(order);
        }
        return history.fills(order.orderId()).handle((written, failure) -> {
            if (failure != null) {
                return order;
            }
            final Map<Long, Fill> byId = new TreeMap<>();
            written.forEach(fill -> byId.put(fill.tradeId(), fill));
            order.fills().forEach(fill -> byId.put(fill.tradeId(), fill));
            return order.withFills(List.copyOf(byId.values()));
        });
    }

    static <T> CompletableFuture<T> noHistory() {
        return CompletableFuture.failedFuture(ApiError.unavailable(
                "HISTORY_UNAVAILABLE", "this gateway has no PostgreSQL to read old orders from: contact its operator"));
    }

    private static ApiException reason(final Throwable failure) {
        final Throwable cause = Failures.cause(failure);
        return cause instanceof ApiException known
                ? known
                : ApiError.unavailable("HISTORY_UNAVAILABLE", "old orders cannot be read now: try again later");
    }

    /** Merges both sources. The read model takes precedence, because it has the latest state. */
    private static List<OrderRecord> merge(
            final Span span, final List<OrderRecord> known, final List<OrderRecord> older) {
        final NavigableMap<Long, OrderRecord> byId = new TreeMap<>();
        older.forEach(order -> byId.put(order.orderId(), order));
        known.forEach(order -> byId.put(order.orderId(), order));
        return List.copyOf((span.oldestFirst() ? byId : byId.descendingMap()).values());
    }
}
