package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.client.view.AccountView;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.OrderListing;
import io.unidatum.exchange.sbe.common.CancelReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Finds an account's orders in the read model or, if they have been evicted, in PostgreSQL. It reports an order as
 * absent only if that is certain, and otherwise fails with HISTORY_UNAVAILABLE. Thread safe.
 */
public final class OrderFinder {
    private final ReadModel readModel;
    private final History history;
    private final Duration wait;

    /**
     * A page of orders.
     *
     * @param orders in the requested sort order, with one extra order if there is a further page.
     * @param warning explains why the page may be incomplete; otherwise null.
     */
    public record Page(List<OrderRecord> orders, String warning, long sequence, ArchivedPeriods archived) {
        Page(final List<OrderRecord> orders, final String warning, final long sequence) {
            this(orders, warning, sequence, ArchivedPeriods.NONE);
        }
    }

    /**
     * Creates a finder.
     *
     * @param history the source of closed orders; null if PostgreSQL is not configured.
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
        return find(account, orderId, clientOrderId, 0)
                .exceptionally(OrderFinder::archivedAsAbsent)
                .thenCompose(found -> {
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
        return readModel
                .journalEnd()
                .thenCompose(end -> find(account, orderId, clientOrderId, end))
                .exceptionally(OrderFinder::archivedAsAbsent);
    }

    /**
     * Like {@link #latest}, but may miss a closed order that was accepted before {@code sinceNs}. PostgreSQL is queried
     * only if the read model may be missing an order that the account placed after that time.
     */
    public CompletableFuture<OrderRecord> latestSince(
            final long account, final String clientOrderId, final long sinceNs) {
        return readModel
                .journalEnd()
                .thenCompose(end -> readModel.query(account, end, wait, view -> {
                    final OrderRecord known = ReadModel.record(view, view.order(account, clientOrderId), account);
                    final AccountView owner = view.account(account);
                    return known == null && owner != null && owner.maxMissingTime() > sinceNs
                            ? find(account, 0, clientOrderId, end)
                            : CompletableFuture.completedFuture(known);
                }))
                .thenCompose(Function.identity());
    }

    /**
     * Returns the final state of the orders that a mass cancel has closed. After a large mass cancel, some of them are
     * already evicted from the read model but not yet updated in the ledger. If such an order cannot have traded in the
     * meantime, its state is derived from {@code before}.
     *
     * @param before the orders as they were read before the command.
     * @param sequence the sequence of the command's last event.
     * @param timeNs the command's cluster time.
     */
    public CompletableFuture<List<OrderRecord>> afterMassCancel(
            final long account, final ReadModel.Orders before, final long sequence, final long timeNs) {
        return readModel
                .query(account, sequence, wait, view -> {
                    final AccountView owner = ReadModel.requireAccount(view, account);
                    final boolean mayHaveTraded = ExchangeHistory.lastFill(owner) > before.sequence();
                    final List<OrderRecord> known = new ArrayList<>();
                    final List<Long> evicted = new ArrayList<>();
                    for (final OrderRecord order : before.orders()) {
                        final OrderRecord now = ReadModel.record(view, view.order(order.orderId()), account);
                        if (now != null) {
                            known.add(now);
                        } else if (mayHaveTraded) {
                            evicted.add(order.orderId());
                        } else {
                            known.add(order.cancelled(CancelReason.MASS_CANCEL, sequence, timeNs));
                        }
                    }
                    return stored(account, evicted, owner.maxMissingSequence())
                            .thenApply(
                                    older -> merge(Span.newest(before.orders().size()), known, older));
                })
                .thenCompose(Function.identity());
    }

    private CompletableFuture<List<OrderRecord>> stored(
            final long account, final List<Long> orderIds, final long sequence) {
        if (orderIds.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return history == null ? noHistory() : history.orders(account, orderIds, new History.Need(sequence, wait));
    }

    /**
     * Adds the evicted fills of orders, as far as PostgreSQL has them. It waits only briefly for the ledger and never
     * fails, so the caller must flag or refuse an order that still {@linkplain OrderRecord#lacksFills lacks fills}.
     */
    public CompletableFuture<List<OrderRecord>> withEvictedFills(final List<OrderRecord> orders) {
        final List<Long> lacking = orders.stream()
                .filter(OrderRecord::lacksFills)
                .map(OrderRecord::orderId)
                .toList();
        if (lacking.isEmpty() || history == null) {
            return CompletableFuture.completedFuture(orders);
        }
        final long sequence = orders.stream()
                .filter(OrderRecord::lacksFills)
                .mapToLong(OrderRecord::sequence)
                .reduce(0, Math::max);
        return history.querySoon(
                        orders.get(0).account(), sequence, connection -> BackfillRows.read(connection, lacking))
                .exceptionally(failure -> List.of())
                .thenApply(pasts -> {
                    final Map<Long, List<Fill>> written = new HashMap<>();
                    pasts.forEach(past -> written.put(
                            past.orderId(), past.fills().stream().map(Fill::of).toList()));
                    return orders.stream()
                            .map(order -> written.containsKey(order.orderId())
                                    ? withFills(order, written.get(order.orderId()), ExchangeView.MAX_FILLS_PER_ORDER)
                                    : order)
                            .toList();
                });
    }

    /** Given some orders of one list, returns all of them in the list's order. */
    public CompletableFuture<List<OrderRecord>> list(final List<OrderRecord> some) {
        return lists(List.of(some)).thenApply(whole -> whole.get(0));
    }

    /** Completes several lists of one account as {@link #list} does, with at most one query to PostgreSQL. */
    public CompletableFuture<List<List<OrderRecord>>> lists(final Collection<List<OrderRecord>> parts) {
        if (parts.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        final Map<Long, OrderRecord> byId = new HashMap<>();
        parts.forEach(some -> some.forEach(order -> byId.put(order.orderId(), order)));
        final List<Long> missing = parts.stream()
                .flatMap(OrderFinder::idsOfList)
                .filter(id -> !byId.containsKey(id))
                .toList();
        return byIds(parts.iterator().next().get(0).account(), missing).thenApply(found -> {
            found.forEach(order -> byId.put(order.orderId(), order));
            return parts.stream()
                    .map(some -> idsOfList(some)
                            .map(byId::get)
                            .filter(Objects::nonNull)
                            .toList())
                    .toList();
        });
    }

    private static Stream<Long> idsOfList(final List<OrderRecord> some) {
        final OrderListing list = some.get(0).list();
        return LongStream.range(list.id(), list.id() + list.size()).boxed();
    }

    private CompletableFuture<List<OrderRecord>> byIds(final long account, final List<Long> orderIds) {
        if (orderIds.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return readModel
                .query(account, 0, wait, view -> {
                    final List<OrderRecord> known = orderIds.stream()
                            .map(id -> ReadModel.record(view, view.order(id), account))
                            .filter(Objects::nonNull)
                            .toList();
                    final List<Long> evicted = orderIds.stream()
                            .filter(id -> view.order(id) == null)
                            .toList();
                    return stored(
                                    account,
                                    evicted,
                                    ReadModel.requireAccount(view, account).maxMissingSequence())
                            .thenApply(older -> Stream.concat(known.stream(), older.stream())
                                    .toList());
                })
                .thenCompose(Function.identity());
    }

    /**
     * Returns a page of an account's orders.
     *
     * @return the page; fails if a lookup by client order id finds nothing while the history is unavailable.
     */
    public CompletableFuture<Page> orders(final OrderFilter filter, final long minSequence) {
        return readModel.listOrders(filter, minSequence, wait).thenCompose(known -> {
            if (known.isComplete()) {
                return CompletableFuture.completedFuture(
                        new Page(known.orders(), readModel.warning(), known.sequence()));
            }
            return closedOrders(filter, known).handle((older, failure) -> {
                if (failure == null) {
                    return new Page(
                            merge(filter.span(), known.orders(), older.value()),
                            readModel.warning(),
                            known.sequence(),
                            older.archived());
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
                        return closedOrders(filter, known)
                                .thenApply(Stored::value)
                                .thenApply(found -> found.isEmpty() ? null : found.get(0));
                    }
                    return history == null ? noHistory() : history.order(account, orderId, need(known));
                });
    }

    private CompletableFuture<Stored<List<OrderRecord>>> closedOrders(
            final OrderFilter filter, final ReadModel.Orders known) {
        return history == null ? noHistory() : history.closedOrders(filter, need(known), known.sequence());
    }

    private History.Need need(final ReadModel.Orders known) {
        return new History.Need(known.maxMissingSequence(), wait);
    }

    private CompletableFuture<OrderRecord> withAllFills(final OrderRecord order) {
        if (order == null || order.hasAllFills() || history == null) {
            return CompletableFuture.completedFuture(order);
        }
        return history.fills(order.account(), order.orderId(), order.sequence())
                .handle((written, failure) -> failure == null ? withFills(order, written, Integer.MAX_VALUE) : order);
    }

    private static OrderRecord withFills(final OrderRecord order, final List<Fill> written, final int maxFills) {
        final Map<Long, Fill> byId = new TreeMap<>();
        written.forEach(fill -> byId.put(fill.tradeId(), fill));
        order.fills().forEach(fill -> byId.put(fill.tradeId(), fill));
        return order.withFills(byId.values().stream().limit(maxFills).toList());
    }

    static <T> CompletableFuture<T> noHistory() {
        return CompletableFuture.failedFuture(ApiError.unavailable(
                "HISTORY_UNAVAILABLE", "this gateway has no PostgreSQL to read old orders from: contact its operator"));
    }

    /**
     * Treats an archived order as absent, so that cancelling or amending it gets the usual response for an unknown
     * order.
     */
    private static OrderRecord archivedAsAbsent(final Throwable failure) {
        if (reason(failure).error().code().equals(ArchiveGap.CODE)) {
            return null;
        }
        throw new CompletionException(Failures.cause(failure));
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
