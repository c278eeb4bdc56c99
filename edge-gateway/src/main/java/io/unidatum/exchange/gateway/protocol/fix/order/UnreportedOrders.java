package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.core.orders.OrderRef;
import io.unidatum.exchange.gateway.core.orders.PlacementRequest;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.protocol.OrderTypes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks new orders until their first report is stored, so that none rests in the book unknown to the client. If the
 * session's replay is waiting for the ledger, it reports their status. If no report can be stored, it cancels them.
 * Confined to the connection's event loop.
 */
final class UnreportedOrders {
    private static final Logger LOGGER = LoggerFactory.getLogger(UnreportedOrders.class);
    private static final long MAX_SILENCE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MAX_NAMES = 50;
    private static final int MAX_CANCEL_ATTEMPTS = 5;

    /** Placements that have no report yet, by the ClOrdID of their first order. */
    private final Map<String, Pending> awaitingReport = new LinkedHashMap<>();

    private final Deque<Report> awaitingStore = new ArrayDeque<>();
    private final OrderSession session;
    private final OrderParts parts;
    private long silentSinceNs;

    private record Pending(
            PlacementRequest placement, CompletableFuture<IdempotentOrders.Outcome> outcome, BooleanSupplier isSent) {
        String name() {
            return placement.orders().get(0).clientOrderId();
        }

        /** Completes with false if the request was rejected, or only repeated an earlier one. */
        CompletableFuture<Boolean> mayBePlaced() {
            return outcome.handle((result, failure) -> failure == null
                    ? !result.isRepeated()
                    : isSent.getAsBoolean() && Failures.hasCode(failure, "IN_DOUBT"));
        }

        boolean isVoid() {
            return outcome.isDone() && !mayBePlaced().join();
        }

        boolean hasStopLoss() {
            return placement.orders().stream().anyMatch(order -> OrderTypes.stopsLoss(order.type()));
        }
    }

    private record Report(Pending order, BooleanSupplier isStored) {}

    UnreportedOrders(final OrderSession session, final OrderParts parts) {
        this.session = session;
        this.parts = parts;
    }

    /** Tracks a placement. {@code isSent} stays false if it ends during the lookup of an earlier attempt. */
    void add(
            final PlacementRequest placement,
            final CompletableFuture<IdempotentOrders.Outcome> outcome,
            final BooleanSupplier isSent) {
        if (awaitingReport.isEmpty()) {
            silentSinceNs = parts.clock().nanoTime();
        }
        final Pending order = new Pending(placement, outcome, isSent);
        awaitingReport.merge(order.name(), order, (earlier, later) -> earlier.isVoid() ? later : earlier);
    }

    /** Forgets a placement whose unknown outcome has been resolved. */
    void remove(final PlacementRequest placement) {
        awaitingReport.values().removeIf(order -> order.placement() == placement);
    }

    /** Call after sending a report about the order. */
    void onReported(final OrderRecord order) {
        silentSinceNs = parts.clock().nanoTime();
        final Pending reported = awaitingReport.remove(order.clientOrderId());
        if (reported != null) {
            awaitingStore.add(new Report(reported, session.client().receipt()));
        }
    }

    void onTick() {
        prune();
        final long nowNs = parts.clock().nanoTime();
        if (nowNs - silentSinceNs >= MAX_SILENCE_NS && session.client().hasRoom()) {
            silentSinceNs = nowNs;
            awaitingReport.values().stream()
                    .filter(order -> order.outcome().isDone())
                    .forEach(this::reportStatus);
        }
    }

    private void reportStatus(final Pending order) {
        order.outcome()
                .thenAccept(outcome -> session.withOrders(outcome, orders -> {
                    if (awaitingReport.get(order.name()) == order) {
                        orders.forEach(each -> session.client().send(session.statusOf(each), 0));
                        onReported(orders.get(0));
                    }
                }));
    }

    /**
     * Cancels the unreported orders, and returns a description for the Logout. A stop-loss and its list are kept,
     * because they may already protect a position.
     */
    String cancelAll() {
        prune();
        final Map<Boolean, List<Pending>> byStopLoss = Stream.concat(
                        awaitingStore.stream().map(Report::order), awaitingReport.values().stream())
                .filter(order -> order.isSent().getAsBoolean() && !order.isVoid())
                .collect(Collectors.partitioningBy(Pending::hasStopLoss));
        awaitingStore.clear();
        awaitingReport.clear();
        for (final Pending order : byStopLoss.get(false)) {
            order.mayBePlaced().thenAccept(mayBePlaced -> {
                if (mayBePlaced) {
                    order.placement().orders().forEach(leg -> cancel(leg.clientOrderId()));
                }
            });
        }
        return describe("being cancelled", byStopLoss.get(false)) + describe("kept", byStopLoss.get(true));
    }

    private void cancel(final String name) {
        cancel(session.origin("unreported", UUID.randomUUID().toString()), name, 1);
    }

    private void cancel(final CommandOrigin origin, final String name, final int attempt) {
        Failures.attempt(() -> parts.core().entry().cancel(origin, OrderRef.of(name)))
                .whenComplete((order, failure) -> {
                    if (failure == null
                            || Failures.hasCode(failure, "UNKNOWN_ORDER")
                            || Failures.hasCode(failure, "ORDER_CLOSED")) {
                        return;
                    }
                    if (attempt < MAX_CANCEL_ATTEMPTS) {
                        CompletableFuture.delayedExecutor(attempt, TimeUnit.SECONDS)
                                .execute(() -> cancel(origin, name, attempt + 1));
                    } else {
                        LOGGER.warn(
                                "event=fix_order_not_cancelled account={} reason={}",
                                origin.account(),
                                failure.toString());
                    }
                });
    }

    private void prune() {
        awaitingReport.values().removeIf(Pending::isVoid);
        while (!awaitingStore.isEmpty() && awaitingStore.peek().isStored().getAsBoolean()) {
            awaitingStore.poll();
        }
    }

    private static String describe(final String fate, final List<Pending> orders) {
        if (orders.isEmpty()) {
            return "";
        }
        final String names = orders.stream().limit(MAX_NAMES).map(Pending::name).collect(Collectors.joining(", "));
        final String rest = orders.size() > MAX_NAMES ? " and " + (orders.size() - MAX_NAMES) + " more" : "";
        return "; unreported orders " + fate + ": " + names + rest;
    }
}
