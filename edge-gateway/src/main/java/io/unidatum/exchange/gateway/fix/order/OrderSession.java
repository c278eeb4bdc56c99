package io.unidatum.exchange.gateway.fix.order;

import io.unidatum.exchange.gateway.account.Execution;
import io.unidatum.exchange.gateway.account.Following;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.fix.message.ReportWriter;
import io.unidatum.exchange.gateway.fix.session.FixClient;
import io.unidatum.exchange.gateway.orders.CommandOrigin;
import io.unidatum.exchange.gateway.orders.EarlierOrders;
import io.unidatum.exchange.gateway.orders.OrderName;
import io.unidatum.exchange.gateway.orders.OrderOnce;
import io.unidatum.exchange.gateway.orders.Placement;
import io.unidatum.exchange.gateway.orders.RequestId;
import io.unidatum.exchange.gateway.view.OrderRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import quickfix.Message;

/**
 * A client that trades: what it hears of its account's orders, and what its requests need in common. In the client's
 * turn.
 */
final class OrderSession {
    private static final Logger LOGGER = LoggerFactory.getLogger(OrderSession.class);

    private static final String ORDER = "order ";
    private static final int MAX_LOOKUPS = 16;

    private final FixClient client;
    private final OrderParts parts;
    private final EarlierOrders earlier;
    private final GivenNames names;
    private final OpenLists lists;
    private final Changes changes = new Changes();
    private final ConnectionWatch watch;
    private final Deque<Runnable> waiting = new ArrayDeque<>();
    /** Of earlier orders: each ends when all before it have ended. */
    private final Deque<CompletableFuture<?>> lookups = new ArrayDeque<>();

    private boolean isReady;
    private Following following;
    private boolean isEnded;

    OrderSession(final FixClient client, final OrderParts parts, final EarlierOrders earlier) {
        this.client = client;
        this.parts = parts;
        this.earlier = earlier;
        this.names = new GivenNames(client, ORDER);
        this.lists = new OpenLists(client);
        this.watch = new ConnectionWatch(client, parts);
    }

    FixClient client() {
        return client;
    }

    /** Which order a name means that it has or had. */
    OrderName named(final String name) {
        final Long id = names.find(name);
        return id == null ? OrderName.of(name) : OrderName.of(id);
    }

    private String nameOf(final OrderRecord order) {
        final String given = names.of(order.orderId());
        return given == null ? order.clientOrderId() : given;
    }

    /** Whether this or another session of the account has given an order a name. */
    CompletableFuture<Boolean> isGiven(final OrderRecord order, final String name) {
        return client.isNoted(ORDER + order.orderId(), name);
    }

    /** Says how an order stands, by the name that it has here. */
    Message statusOf(final OrderRecord order) {
        return ReportWriter.ofStatus(order, nameOf(order));
    }

    OpenLists lists() {
        return lists;
    }

    Changes changes() {
        return changes;
    }

    /** Begins; requests wait until the cluster watches the connection, if that is wanted. */
    void start() {
        watch.open(this::proceed);
    }

    private void proceed() {
        isReady = true;
        while (isReady && !waiting.isEmpty()) {
            waiting.poll().run();
        }
    }

    /** Tells what has happened since the client was here last, and what happens from now on. */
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
        isEnded = true;
        watch.close();
        if (following != null) {
            following.close();
        }
    }

    /**
     * Has a request carried out behind those before it.
     *
     * @param number of its message, which is open until it is answered.
     * @param answer given the result or the error, in the client's turn.
     */
    <T> void carryOut(
            final int number, final Supplier<CompletableFuture<T>> request, final BiConsumer<T, ApiError> answer) {
        client.owe(number);
        final Runnable task = () -> Failures.attempt(request)
                .whenComplete((result, failure) ->
                        client.execute(() -> answer.accept(result, failure == null ? null : errorOf(failure))));
        if (isReady) {
            task.run();
        } else {
            waiting.add(task);
        }
    }

    /**
     * Looks something up before a request is sent. Those behind it wait, so that none overtakes it. For a request that
     * is being carried out.
     *
     * @param request given what was found; sends the request.
     */
    <T, R> CompletableFuture<R> lookUp(
            final CompletableFuture<T> lookup, final Function<T, CompletableFuture<R>> request) {
        isReady = false;
        return lookup.handle((found, failure) -> {
                    try {
                        return failure == null ? request.apply(found) : CompletableFuture.<R>failedFuture(failure);
                    } finally {
                        client.execute(this::proceed);
                    }
                })
                .thenCompose(Function.identity());
    }

    /** The origin of a request, the same whenever it is sent. */
    CommandOrigin origin(final String kind, final String name) {
        // With a character that no Idempotency-Key has, so that the two never meet.
        return new CommandOrigin(
                client.caller(), RequestId.of(client.caller(), "fix " + kind + '\n' + name), watch.connectionId());
    }

    /** Sends an answer, by which a request is settled. */
    void answer(final int number, final Message answer) {
        client.settle(number);
        client.send(answer, 0);
    }

    /**
     * Looks for an earlier order before its turn has come, a few at once: to look for one after the other could take
     * longer than a repeated order is good for. Not for more, because what is found must not be old when it is used.
     */
    <T> CompletableFuture<T> findAhead(final Supplier<CompletableFuture<T>> lookup) {
        final CompletableFuture<?> room =
                lookups.size() < MAX_LOOKUPS ? CompletableFuture.completedFuture(null) : lookups.poll();
        final CompletableFuture<T> found = room.thenCompose(free -> lookup.get());
        final CompletableFuture<?> before = lookups.isEmpty() ? room : lookups.getLast();
        lookups.add(CompletableFuture.allOf(before, found).exceptionally(failure -> null));
        return found;
    }

    /** Finds the orders with a request's client ids, open or closed; empty if there are certainly none. */
    CompletableFuture<List<OrderRecord>> find(final Placement placement) {
        return earlier.find(client.caller().account(), placement);
    }

    /** Passes on the orders of an accepted request, in the client's turn. */
    void withOrders(final OrderOnce.Outcome outcome, final Consumer<List<OrderRecord>> consumer) {
        outcome.orders().thenAccept(orders -> client.execute(() -> consumer.accept(orders)));
    }

    long clusterTimeNs() {
        return parts.core().entry().clusterTimeNs();
    }

    private static ApiError errorOf(final Throwable failure) {
        final ApiError error = Failures.errorOr(failure, null);
        if (error == null) {
            LOGGER.error("event=fix_request_failed", failure);
            return ApiError.INTERNAL;
        }
        return error;
    }

    private void onExecution(final Execution execution) {
        if (isEnded) {
            return;
        }
        final OrderRecord order = execution.order();
        final Changes.Change change = changes.take(execution);
        final String before = nameOf(order);
        if (change != null) {
            client.settle(change.number());
            if (change.effect() == Execution.Kind.REPLACED) {
                names.give(order.orderId(), change.name());
            }
        }
        if (!order.isOpen()) {
            names.forget(order.orderId());
        }
        client.send(
                change == null
                        ? ReportWriter.of(execution, before, null)
                        : ReportWriter.of(execution, change.name(), before),
                execution.position());
        if (!order.isOpen() && order.list().id() != 0) {
            final String ended = lists.onClosed(order.list(), order.orderId());
            if (ended != null) {
                client.send(ListReports.ended(ended, order), 0);
            }
        }
    }
}
