package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.account.Execution;
import io.unidatum.exchange.gateway.core.account.Following;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.EarlierOrders;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.core.orders.PlacementRequest;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.gateway.protocol.fix.message.ReportWriter;
import io.unidatum.exchange.gateway.protocol.fix.session.FixClient;
import io.unidatum.exchange.protocol.OrderSpec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import quickfix.Message;

/**
 * The order entry state of one FIX client. Sequences its requests and sends execution reports for its account. Confined
 * to the connection's event loop.
 */
final class OrderSession {
    static final ApiError ID_IN_USE =
            new ApiError(409, "DUPLICATE_CLIENT_ORDER_ID", "another open order has this id: choose another");

    private static final int MAX_LOOKUPS = 16;
    private static final ApiError CANNOT_REPORT = new ApiError(
            503,
            "UNAVAILABLE",
            "the exchange could not store reports, so this request was not executed: send a new one");

    private static final ApiError SESSION_ENDED =
            new ApiError(503, "UNAVAILABLE", "the session has ended, so this request was not executed");

    /**
     * How long queued orders are still sent after the session has ended. The client may be cancelling them over a new
     * connection. Cancels are always sent.
     */
    private static final long MAX_DRAIN_NS = TimeUnit.SECONDS.toNanos(5);

    private final FixClient client;
    private final OrderParts parts;
    private final EarlierOrders earlier;
    private final ClOrdIds ids;
    private final OrderLookups orders;
    private final OrdersInDoubt inDoubt;
    private final OpenLists lists;
    private final Changes changes = new Changes();
    private final MassStatusQueue massStatus = new MassStatusQueue();
    private final RequestTimes times;
    private final FixConnectionWatch watch;
    private final UnreportedOrders unreported;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    /** Recent lookups of earlier orders. Each future completes only after all previous ones. */
    private final Deque<CompletableFuture<?>> lookups = new ArrayDeque<>();

    private CompletableFuture<?> outcomes = CompletableFuture.completedFuture(null);
    private volatile boolean hasPlacedResentOrder;
    private boolean isReady;
    private Following following;
    private volatile boolean isWatchLost;
    private volatile boolean isEnded;
    private long endedNs;

    OrderSession(final FixClient client, final OrderParts parts, final EarlierOrders earlier) {
        this.client = client;
        this.parts = parts;
        this.earlier = earlier;
        this.ids = new ClOrdIds(client);
        this.orders =
                new OrderLookups(parts.core(), parts.aliases(), client.caller().account());
        this.inDoubt = new OrdersInDoubt(client, parts.core().entry().clusterTimeNs());
        this.lists = new OpenLists(client);
        this.times = new RequestTimes(client);
        this.watch = new FixConnectionWatch(client, parts);
        this.unreported = new UnreportedOrders(this, parts);
    }

    FixClient client() {
        return client;
    }

    ClOrdIds ids() {
        return ids;
    }

    OrderLookups lookups() {
        return orders;
    }

    RequestTimes times() {
        return times;
    }

    OrdersInDoubt inDoubt() {
        return inDoubt;
    }

    /** Admits the ClOrdIDs of new orders. The cluster knows only the ids under which orders were placed. */
    void claimIds(final Message message, final PlacementRequest placement) {
        // A repeated order may be the one that a replace has named so, and is looked up instead.
        if (Repetition.of(message) != Repetition.NONE) {
            return;
        }
        for (final OrderSpec order : placement.orders()) {
            if (ids.isOfReplacedOrder(order.clientOrderId()) || changes.isNaming(order.clientOrderId())) {
                throw ID_IN_USE.exception();
            }
        }
        placement.orders().forEach(order -> ids.onPlaced(order.clientOrderId()));
    }

    /** Makes later lookups wait for the outcome of a request. */
    void expect(final CompletableFuture<?> outcome) {
        outcomes = CompletableFuture.allOf(outcomes, outcome.exceptionally(failure -> null));
    }

    /** Completes when all requests received so far have an outcome, so that a lookup finds their effects. */
    CompletableFuture<?> earlierOutcomes() {
        return outcomes;
    }

    /** Thread safe. */
    void onResentOrderPlaced() {
        hasPlacedResentOrder = true;
    }

    /** Whether this connection has placed an order that the client first sent over an earlier one. */
    boolean hasPlacedResentOrder() {
        return hasPlacedResentOrder;
    }

    /** Builds a status report with the order's ClOrdID in this session. */
    Message statusOf(final OrderRecord order) {
        return ReportWriter.ofStatus(order, ids.of(order));
    }

    UnreportedOrders unreported() {
        return unreported;
    }

    /** Refuses a request whose effect could not be reported. Thread safe. */
    void requireReporting() {
        if (!client.canReport()) {
            throw CANNOT_REPORT.exception();
        }
    }

    /** Call just before an order or a replace is sent. Refuses it if it has outlived its session. Thread safe. */
    void onSending() {
        if (isWatchLost || isEnded && parts.clock().nanoTime() - endedNs > MAX_DRAIN_NS) {
            throw SESSION_ENDED.exception();
        }
    }

    OpenLists lists() {
        return lists;
    }

    Changes changes() {
        return changes;
    }

    MassStatusQueue massStatus() {
        return massStatus;
    }

    /** Starts the session. With cancel on disconnect, requests are queued until the logical connection is open. */
    void start() {
        client.whenStoreLost(unreported::cancelAll);
        watch.open(isOpened -> {
            isWatchLost = !isOpened;
            proceed();
        });
    }

    /** Starts the queued requests, even after the session's end: clients often cancel and leave without waiting. */
    private void proceed() {
        isReady = true;
        while (isReady && !waiting.isEmpty()) {
            waiting.poll().run();
        }
    }

    /** Streams executions from the session's stored position, first missed ones and then live ones. */
    void follow() {
        following = parts.executions()
                .followAll(
                        Set.of(client.caller().account()),
                        false,
                        client.position(),
                        change -> {
                            if (change instanceof Execution execution) {
                                client.execute(() -> onExecution(execution));
                            }
                        },
                        client::hasRoom);
    }

    void end() {
        endedNs = parts.clock().nanoTime();
        isEnded = true;
        watch.close();
        if (following != null) {
            following.close();
        }
    }

    /**
     * Starts a request after all earlier ones have been started.
     *
     * @param number the request's MsgSeqNum, which stays pending until it is settled.
     * @param response receives the result or the error on the connection's event loop.
     */
    <T> void submit(
            final int number, final Supplier<CompletableFuture<T>> request, final BiConsumer<T, ApiError> response) {
        client.markPending(number);
        final Runnable task = () -> Failures.attempt(request)
                .whenComplete((result, failure) -> client.execute(() -> response.accept(
                        result, failure == null ? null : Failures.errorOrLog(failure, "fix_request_failed"))));
        if (isReady) {
            task.run();
        } else {
            waiting.add(task);
        }
    }

    /**
     * Delays the current request until a lookup completes. Later requests are queued meanwhile to preserve their order.
     * Call only from a request started by {@link #submit}.
     *
     * @param request receives the lookup result and sends the request.
     */
    <T, R> CompletableFuture<R> lookUp(
            final CompletableFuture<T> lookup, final Function<T, CompletableFuture<R>> request) {
        isReady = false;
        return lookup.handle((found, failure) -> {
                    try {
                        return failure == null ? request.apply(found) : CompletableFuture.<R>failedFuture(failure);
                    } finally {
                        client.executeAlways(this::proceed);
                    }
                })
                .thenCompose(Function.identity());
    }

    /** Returns a command origin whose request id is the same for every retry. */
    CommandOrigin origin(final String kind, final String name) {
        // An Idempotency-Key cannot contain a line feed, so these ids never collide with REST's.
        return CommandOrigin.ofSession(
                client.caller(),
                GatewayRequestId.of(client.caller(), "fix " + kind + '\n' + name),
                watch.connectionId());
    }

    /** Sends a response and marks its request as settled. */
    void respond(final int number, final Message response) {
        client.settle(number);
        client.send(response, 0);
    }

    /**
     * Prefetches the lookup for a resent order, with bounded concurrency. Sequential lookups could outlast the validity
     * of resent orders, whereas unbounded prefetching would leave results stale by the time they are used.
     */
    <T> CompletableFuture<T> findAhead(final Supplier<CompletableFuture<T>> lookup) {
        final CompletableFuture<?> room =
                lookups.size() < MAX_LOOKUPS ? CompletableFuture.completedFuture(null) : lookups.poll();
        final CompletableFuture<T> found = room.thenCompose(free -> lookup.get());
        final CompletableFuture<?> before = lookups.isEmpty() ? room : lookups.getLast();
        lookups.add(CompletableFuture.allOf(before, found).exceptionally(failure -> null));
        return found;
    }

    /** Finds the open or closed orders that have a request's client ids. An empty result guarantees that none exist. */
    CompletableFuture<List<OrderRecord>> find(final PlacementRequest placement) {
        return earlier.find(client.caller().account(), placement);
    }

    /** Passes the orders of an accepted request to the consumer, on the connection's event loop. */
    void withOrders(final IdempotentOrders.Outcome outcome, final Consumer<List<OrderRecord>> consumer) {
        outcome.orders().thenAccept(orders -> client.execute(() -> consumer.accept(orders)));
    }

    long clusterTimeNs() {
        return parts.core().entry().clusterTimeNs();
    }

    private void onExecution(final Execution execution) {
        if (isEnded) {
            return;
        }
        final OrderRecord order = execution.order();
        final Changes.Change change = changes.take(execution);
        final String before = ids.of(order);
        if (execution.kind() == Execution.Kind.NEW) {
            ids.onPlaced(order.clientOrderId());
        }
        if (change != null) {
            client.settle(change.number());
            if (change.effect() == Execution.Kind.REPLACED) {
                ids.onReplaced(order.orderId(), change.name());
            }
        }
        if (!order.isOpen()) {
            ids.onClosed(order.orderId());
        }
        client.send(
                change == null
                        ? ReportWriter.of(execution, before, null)
                        : ReportWriter.of(execution, change.name(), before),
                execution.position());
        unreported.onReported(order);
        massStatus.onReported(order);
        if (!order.isOpen() && order.list().id() != 0) {
            final String ended = lists.onClosed(order.list(), order.orderId());
            if (ended != null) {
                client.send(ListReports.ended(ended, order), 0);
            }
        }
    }
}
