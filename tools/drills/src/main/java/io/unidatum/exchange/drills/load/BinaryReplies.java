package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryOutcomeListener;
import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.RecordedRequest;
import io.unidatum.exchange.drills.history.RecordedResponse;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Turns the Java client's callbacks into the replies of a history. Thread safe. */
final class BinaryReplies {
    /** Transient rejections, which the exchange does not remember, so that a retry may succeed. */
    private static final Set<RejectReason> TRANSIENT_REASONS = Set.of(
            RejectReason.RATE_LIMITED,
            RejectReason.OVERLOADED,
            RejectReason.EXPIRED_COMMAND,
            RejectReason.VALID_UNTIL_TOO_FAR,
            RejectReason.ORDER_ENTRY_SUSPENDED);

    private final long timeoutNs;
    private final LongSupplier nanoTime;

    /** The latest unanswered command for each target. */
    private final Map<Target, Outcome> unanswered = new ConcurrentHashMap<>();

    /** An order shares its target with a cancel by its client order id, and an amendment with the next one. */
    private record Target(long account, long orderId, String clientOrderId) {}

    BinaryReplies(final long timeoutNs, final LongSupplier nanoTime) {
        this.timeoutNs = timeoutNs;
        this.nanoTime = nanoTime;
    }

    /** Returns the listener for a command that is about to be submitted. */
    Outcome expect(final LoadCall call) {
        final Outcome outcome = new Outcome();
        track(call, outcome);
        return outcome;
    }

    /** Notes which unanswered command this one undoes, because the client revokes that one if it changes gateways. */
    private void track(final LoadCall call, final Outcome outcome) {
        final RecordedRequest request = call.request();
        final boolean isCancel = request.kind() == Kind.CANCEL;
        if (isCancel && request.orderId() != 0) {
            return;
        }
        final Target target = new Target(call.account(), request.orderId(), request.clientOrderId());
        final Outcome earlier = isCancel ? unanswered.get(target) : unanswered.put(target, outcome);
        if (earlier != null) {
            earlier.isUndone = true;
        }
        outcome.reply.thenRun(() -> unanswered.remove(target, outcome));
    }

    final class Outcome implements BinaryOutcomeListener {
        final CompletableFuture<AttemptResult> reply = new CompletableFuture<>();
        private final long deadlineNs = nanoTime.getAsLong() + timeoutNs;
        private volatile boolean isUndone;

        @Override
        public void onOutcome(final CommandOutcomeDecoder outcome) {
            final RejectReason reason = outcome.rejectReason();
            if (reason != RejectReason.NONE) {
                reply.complete(AttemptResult.without(
                        TRANSIENT_REASONS.contains(reason)
                                ? AttemptResult.Result.REFUSED
                                : AttemptResult.Result.REJECTED,
                        "binary " + reason.name()));
                return;
            }
            final SeenOrder order = new SeenOrder(
                    outcome.orderId(),
                    outcome.orderStatus().name().toLowerCase(Locale.ROOT),
                    outcome.filledQuantity(),
                    outcome.leavesQuantity());
            reply.complete(AttemptResult.accepted(
                    RecordedResponse.written(outcome.firstSequence(), outcome.lastSequence(), order, List.of())));
        }

        @Override
        public void onFailure(final BinaryFailure failure, final RejectCode code) {
            final boolean isClientsChoice = code == RejectCode.NULL_VAL && nanoTime.getAsLong() - deadlineNs < 0;
            if (failure == BinaryFailure.NO_EFFECT && isClientsChoice && isUndone) {
                // The load has withdrawn this command itself. The judge still checks that it has no effect.
                reply.complete(AttemptResult.without(AttemptResult.Result.REJECTED, "binary REVOKED"));
                return;
            }
            reply.complete(AttemptResult.without(
                    failure == BinaryFailure.NO_EFFECT ? AttemptResult.Result.REFUSED : AttemptResult.Result.IN_DOUBT,
                    "binary " + (code == RejectCode.NULL_VAL ? failure.name() : code.name())));
        }
    }
}
