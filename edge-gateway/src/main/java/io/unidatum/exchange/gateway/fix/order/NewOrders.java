package io.unidatum.exchange.gateway.fix.order;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.fix.message.Words;
import io.unidatum.exchange.gateway.orders.NewOrderRequest;
import io.unidatum.exchange.gateway.orders.OrderEntry;
import io.unidatum.exchange.gateway.orders.SaleByAmount;
import io.unidatum.exchange.gateway.view.OrderRecord;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import quickfix.FieldNotFound;
import quickfix.IncorrectTagValue;
import quickfix.Message;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;

/**
 * Places orders. That one was accepted and what becomes of it the journal tells; here only refusals are answered.
 *
 * <p>The cluster knows an order by its ClOrdID for {@link OrderEntry#REMEMBERED}, so that the same message again places
 * nothing twice. One that says itself that it may be a repetition is looked for before it is placed, however old it is.
 */
final class NewOrders {
    /** By then an order without an answer was placed or never will be. */
    private static final long DOUBT_SECONDS = OrderEntry.REMEMBERED.toSeconds() + 2;

    private static final ApiError TOO_LATE = new ApiError(
            409, "TOO_LATE", "this order arrived too late and was not placed: send a new one if you still want it");
    private static final ApiError LOST = new ApiError(
            503,
            "LOST",
            "the cluster did not answer, and the order was not placed: send a new one if you still want it");
    private static final ApiError IN_DOUBT =
            new ApiError(504, "IN_DOUBT", "it is not known yet whether the order was placed");
    private static final ApiError NAME_USED = new ApiError(
            409,
            RejectReason.DUPLICATE_CLIENT_ORDER_ID.name(),
            "another order was sent with this ClOrdID a moment ago: choose another");

    private static final int LOOKUPS = 4;
    private static final long LOOKUP_PAUSE_MS = 500;
    /** An order that was not there so long ago may have been placed since, and the cluster may soon forget its name. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(5);

    private final Core core;
    private final OrderReader reader;
    private final SaleByAmount sales;

    NewOrders(final Core core) {
        this.core = core;
        this.reader = new OrderReader(core.instruments());
        this.sales = new SaleByAmount(core.readModel());
    }

    void place(final OrderSession session, final int number, final Message message)
            throws FieldNotFound, IncorrectTagValue {
        final Placement placement;
        try {
            placement =
                    new Placement(session, number, message, reader.read(message), Repetition.of(message.getHeader()));
        } catch (final ApiException ex) {
            session.answer(number, Answers.orderRejected(message, ex.error()));
            return;
        }
        final Supplier<CompletableFuture<Outcome>> request;
        if (placement.repetition() != Repetition.NONE) {
            final String name = placement.order().clientOrderId();
            final CompletableFuture<Earlier> ahead = session.findAhead(() -> findSurely(session, name, 1));
            request = () -> session.lookUp(
                    ahead.thenCompose(earlier -> fresh(session, name, earlier, 1))
                            .thenCompose(known -> size(placement, known)),
                    found -> again(placement, found));
        } else if (isSaleByAmount(placement.order())) {
            request = () -> session.lookUp(size(placement, null), found -> again(placement, found));
        } else {
            request = () -> submit(session, placement.order());
        }
        session.carryOut(number, request, (outcome, error) -> onOutcome(placement, outcome, error));
    }

    /** What a message says about having been sent before. */
    private enum Repetition {
        NONE,
        /** The session asked for it again, and will ask for nothing that it has the answer of. */
        ASKED_FOR,
        /** The client is not sure: it wants an answer. */
        BY_CLIENT;

        static Repetition of(final Message.Header header) {
            if (Words.isYes(header, PossDupFlag.FIELD)) {
                return ASKED_FOR;
            }
            return Words.isYes(header, PossResend.FIELD) ? BY_CLIENT : NONE;
        }
    }

    private record Placement(
            OrderSession session, int number, Message message, NewOrderRequest order, Repetition repetition) {
        void reject(final ApiError error) {
            session.answer(number, Answers.orderRejected(message, error));
        }
    }

    /** What became of an order; known is an earlier one of its name, null if there was none. */
    private record Outcome(RejectReason reason, boolean isReplayed, OrderRecord known) {}

    private CompletableFuture<Outcome> submit(final OrderSession session, final NewOrderRequest order) {
        return core.entry()
                .submit(session.origin("order", order.clientOrderId()), order)
                .thenApply(result -> new Outcome(result.rejectReason(), result.replayed(), null));
    }

    /** What is known under an order's name, null for nothing; else the order, with its quantity. */
    private record Found(OrderRecord known, NewOrderRequest order) {}

    private CompletableFuture<Found> size(final Placement placement, final OrderRecord known) {
        final long account = placement.session().client().caller().account();
        return known != null
                ? CompletableFuture.completedFuture(new Found(known, null))
                : sales.sized(account, placement.order()).thenApply(sized -> new Found(null, sized));
    }

    private static boolean isSaleByAmount(final NewOrderRequest order) {
        return order.side() == Side.SELL && order.terms().quoteAmount() != 0;
    }

    /** What was found under an order's name, null for nothing, and when by {@link System#nanoTime()}. */
    private record Earlier(OrderRecord known, long sinceNs) {}

    /** What is known under an order's name when it is to be placed, not when it was first looked for. */
    private static CompletableFuture<OrderRecord> fresh(
            final OrderSession session, final String name, final Earlier earlier, final int lookup) {
        if (earlier.known() != null || System.nanoTime() - earlier.sinceNs() < FRESH_NS) {
            return CompletableFuture.completedFuture(earlier.known());
        }
        return lookup == LOOKUPS
                ? CompletableFuture.failedFuture(IN_DOUBT.exception())
                : findSurely(session, name, 1).thenCompose(again -> fresh(session, name, again, lookup + 1));
    }

    /** Looks for an order that may be there. A lookup that fails says nothing, and must not be told as a refusal. */
    private static CompletableFuture<Earlier> findSurely(
            final OrderSession session, final String name, final int attempt) {
        final long sinceNs = System.nanoTime();
        return session.find(name)
                .thenApply(known -> new Earlier(known, sinceNs))
                .exceptionallyCompose(failure -> attempt == LOOKUPS
                        ? CompletableFuture.failedFuture(IN_DOUBT.exception())
                        : CompletableFuture.supplyAsync(
                                        () -> findSurely(session, name, attempt + 1),
                                        CompletableFuture.delayedExecutor(
                                                attempt * LOOKUP_PAUSE_MS, TimeUnit.MILLISECONDS))
                                .thenCompose(Function.identity()));
    }

    private CompletableFuture<Outcome> again(final Placement placement, final Found found) {
        if (found.known() != null) {
            return CompletableFuture.completedFuture(new Outcome(RejectReason.NONE, true, found.known()));
        }
        if (placement.repetition() == Repetition.ASKED_FOR
                && isOld(placement.message().getHeader())) {
            throw TOO_LATE.exception();
        }
        return submit(placement.session(), found.order());
    }

    private static boolean isOld(final Message.Header header) {
        try {
            final LocalDateTime sent = header.getUtcTimeStamp(OrigSendingTime.FIELD);
            return Duration.between(sent, LocalDateTime.now(ZoneOffset.UTC)).compareTo(OrderEntry.REMEMBERED) > 0;
        } catch (final FieldNotFound ex) {
            return true;
        }
    }

    private void onOutcome(final Placement placement, final Outcome outcome, final ApiError error) {
        if (error != null) {
            if (error.code().equals("IN_DOUBT")) {
                resolveLater(placement);
            } else {
                placement.reject(error);
            }
        } else if (outcome.known() != null) {
            repeat(placement, outcome.known(), placement.repetition());
        } else if (outcome.reason() == RejectReason.REQUEST_ID_REUSED && isSaleByAmount(placement.order())) {
            // It has another quantity when it is sent again, which the cluster takes for another order.
            resolve(placement, placement.repetition(), NAME_USED);
        } else if (outcome.reason() != RejectReason.NONE) {
            placement.reject(
                    outcome.reason() == RejectReason.REQUEST_ID_REUSED ? NAME_USED : RejectTable.of(outcome.reason()));
        } else if (outcome.isReplayed() && placement.repetition() != Repetition.ASKED_FOR) {
            resolve(placement, placement.repetition(), LOST);
        } else {
            placement.session().client().settle(placement.number());
        }
    }

    /** The order is there: its sender may not know so. */
    private static void repeat(final Placement placement, final OrderRecord known, final Repetition repetition) {
        final OrderSession session = placement.session();
        if (repetition == Repetition.ASKED_FOR) {
            session.client().settle(placement.number());
        } else {
            session.answer(placement.number(), session.statusOf(known));
        }
    }

    /** Finds out whether the order is there; the error is for one that is not. */
    private void resolve(final Placement placement, final Repetition repetition, final ApiError ifNone) {
        final OrderSession session = placement.session();
        session.find(placement.order().clientOrderId())
                .whenComplete((known, failure) -> session.client().execute(() -> {
                    if (failure != null) {
                        resolveLater(placement);
                    } else if (known != null) {
                        repeat(placement, known, repetition);
                    } else {
                        placement.reject(ifNone);
                    }
                }));
    }

    /** By then the journal has told of an order that is there: only one that is not needs an answer. */
    private void resolveLater(final Placement placement) {
        CompletableFuture.delayedExecutor(DOUBT_SECONDS, TimeUnit.SECONDS)
                .execute(() -> resolve(placement, Repetition.ASKED_FOR, LOST));
    }
}
