package io.unidatum.exchange.gateway.protocol.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.orders.IdempotentOrders;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.gateway.core.orders.PlacementRequest;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import quickfix.Message;

/**
 * Tracks a new order or list from its FIX message until its response. It adds two retry rules to those of
 * {@link IdempotentOrders}. If the message is flagged as a possible duplicate or resend, its orders are looked up
 * first, however old it is. If the outcome is unknown, it is resolved later instead of being reported as a reject.
 */
final class PendingPlacement {
    /** The time after which a command with an unknown outcome has either been executed or can no longer be executed. */
    private static final Duration DOUBT = OrderEntry.DEDUPLICATION_WINDOW.plusSeconds(2);

    private static final long CLOCK_CHECK_MS = 500;

    /**
     * How long a lookup that found no order remains valid. With an older result, the order could have been placed since
     * the lookup and be about to leave the cluster's deduplication window.
     */
    private static final long MAX_LOOKUP_AGE_NS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_LOOKUPS = 4;

    private static final ApiError TOO_LATE = new ApiError(
            409, "TOO_LATE", "this order arrived too late and was not placed: send a new one if you still want it");
    private static final ApiError EXPIRED = new ApiError(503, RejectReason.EXPIRED_COMMAND.name(), TOO_LATE.message());
    private static final ApiError LOST = new ApiError(
            503,
            "LOST",
            "the cluster did not answer, and the order was not placed: send a new one if you still want it");
    private static final ApiError IN_DOUBT =
            new ApiError(504, "IN_DOUBT", "it is not known yet whether the order was placed");

    private final OrderSession session;
    private final Repetition repetition;
    private final PlacementRequest placement;
    private final RequestTime time;
    private final Handler handler;
    private final long receivedNs;
    private final CompletableFuture<Void> handled = new CompletableFuture<>();
    private final boolean wasInDoubt;
    private volatile boolean isSent;

    /**
     * The behaviour specific to single orders or lists. Exactly one result callback runs per message, on the
     * connection's event loop.
     */
    interface Handler {
        CompletableFuture<IdempotentOrders.Outcome> send();

        /** Whether a lookup may precede the command, so that later messages could overtake it. */
        boolean mayBeDelayed();

        void onAccepted(IdempotentOrders.Outcome outcome);

        /**
         * Called when a lookup after an unknown outcome finds that the orders exist. The journal has already reported
         * their events.
         */
        void onResolved(List<OrderRecord> orders);

        void onRejected(ApiError error);
    }

    /** The result of a lookup, and the value of {@link System#nanoTime()} when the lookup started. */
    private record Lookup(List<OrderRecord> orders, long startNs) {}

    PendingPlacement(
            final OrderSession session,
            final Message message,
            final RequestTime time,
            final PlacementRequest placement,
            final Handler handler) {
        this.session = session;
        this.time = time;
        this.repetition = Repetition.of(message);
        this.placement = placement;
        this.handler = handler;
        this.receivedNs = session.clusterTimeNs();
        this.wasInDoubt = session.inDoubt().contains(placement.orders().get(0).clientOrderId());
    }

    void start(final int number) {
        final CompletableFuture<Lookup> ahead = repetition == Repetition.NONE ? null : session.findAhead(this::lookUp);
        session.expect(handled);
        session.submit(number, () -> track(Failures.attempt(() -> execute(ahead))), this::onOutcome);
    }

    private CompletableFuture<IdempotentOrders.Outcome> track(
            final CompletableFuture<IdempotentOrders.Outcome> outcome) {
        session.unreported().add(placement, outcome, () -> isSent);
        // A cancel that waits for this outcome must be sent even if the client has left by then.
        outcome.whenComplete((result, failure) -> handled.complete(null));
        return outcome;
    }

    private CompletableFuture<IdempotentOrders.Outcome> execute(final CompletableFuture<Lookup> ahead) {
        final CompletableFuture<List<OrderRecord>> existing = ahead == null
                ? CompletableFuture.completedFuture(List.of())
                : ahead.thenCompose(lookup -> refreshed(lookup, 1));
        if (handler.mayBeDelayed()) {
            return session.lookUp(existing.thenCompose(this::sendUnless), CompletableFuture::completedFuture);
        }
        return ahead == null ? send() : session.lookUp(existing, this::sendUnless);
    }

    private CompletableFuture<Lookup> lookUp() {
        final long startNs = System.nanoTime();
        return session.find(placement).thenApply(orders -> new Lookup(orders, startNs));
    }

    private CompletableFuture<List<OrderRecord>> refreshed(final Lookup lookup, final int count) {
        if (!lookup.orders().isEmpty() || System.nanoTime() - lookup.startNs() < MAX_LOOKUP_AGE_NS) {
            return CompletableFuture.completedFuture(lookup.orders());
        }
        return count == MAX_LOOKUPS
                ? CompletableFuture.failedFuture(IN_DOUBT.exception())
                : lookUp().thenCompose(next -> refreshed(next, count + 1));
    }

    private CompletableFuture<IdempotentOrders.Outcome> sendUnless(final List<OrderRecord> existing) {
        if (!existing.isEmpty()) {
            return CompletableFuture.completedFuture(IdempotentOrders.Outcome.repeated(existing));
        }
        if (repetition == Repetition.POSSIBLE_DUPLICATE && time.isLate(System.currentTimeMillis())) {
            throw TOO_LATE.exception();
        }
        if (repetition == Repetition.POSSIBLE_DUPLICATE && wasInDoubt) {
            throw IN_DOUBT.exception();
        }
        return send();
    }

    private CompletableFuture<IdempotentOrders.Outcome> send() {
        session.requireReporting();
        session.onSending();
        isSent = true;
        if (repetition == Repetition.POSSIBLE_DUPLICATE) {
            session.onResentOrderPlaced();
        }
        return handler.send();
    }

    private void onOutcome(final IdempotentOrders.Outcome outcome, final ApiError error) {
        if (error == null) {
            session.inDoubt().remove(placement);
            handler.onAccepted(outcome);
        } else if (error.code().equals(IN_DOUBT.code())) {
            session.inDoubt().add(placement, session.clusterTimeNs());
            resolveLater();
        } else {
            handler.onRejected(error.code().equals(EXPIRED.code()) ? EXPIRED : error);
        }
    }

    /**
     * Schedules a lookup of the outcome. If the client disconnects first, the message is requested again at its next
     * logon.
     */
    private void resolveLater() {
        resolveAt(session.clusterTimeNs() + DOUBT.toNanos());
    }

    /** Commands expire by the cluster's clock, so a local timer is not enough. */
    private void resolveAt(final long clusterTimeNs) {
        if (session.clusterTimeNs() < clusterTimeNs) {
            CompletableFuture.delayedExecutor(CLOCK_CHECK_MS, TimeUnit.MILLISECONDS, session.client()::execute)
                    .execute(() -> resolveAt(clusterTimeNs));
            return;
        }
        session.find(placement)
                .whenComplete((orders, failure) -> session.client().execute(() -> {
                    if (failure != null) {
                        resolveLater();
                    } else if (orders.isEmpty() || isEarlierUseOfId(orders.get(0))) {
                        forget();
                        handler.onRejected(LOST);
                    } else {
                        forget();
                        handler.onResolved(orders);
                    }
                }));
    }

    private void forget() {
        session.unreported().remove(placement);
        session.inDoubt().remove(placement);
    }

    private boolean isEarlierUseOfId(final OrderRecord order) {
        return repetition == Repetition.NONE && order.createdNs() < receivedNs - DOUBT.toNanos();
    }
}
