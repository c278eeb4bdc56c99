package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryOutcomeListener;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.history.Kind;
import io.unidatum.exchange.drills.history.Request;
import io.unidatum.exchange.drills.history.Response;
import io.unidatum.exchange.drills.history.SeenOrder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Sends commands over the binary protocol, with one session per test account. Each session fails over to the next
 * gateway automatically, and retries in-doubt commands until their deadline.
 */
final class BinaryLine implements Line {
    /** A separate gateway name in the history, because REST reads need not reflect binary responses. */
    static final String NAME = "binary";

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(15);
    /** Transient rejections, which the exchange does not remember, so that a retry may succeed. */
    private static final Set<RejectReason> TRANSIENT_REASONS = Set.of(
            RejectReason.RATE_LIMITED,
            RejectReason.OVERLOADED,
            RejectReason.EXPIRED_COMMAND,
            RejectReason.VALID_UNTIL_TOO_FAR,
            RejectReason.ORDER_ENTRY_SUSPENDED);

    private final Map<Long, BinaryClient> clients = new HashMap<>();

    /** The latest unanswered command for each target. */
    private final Map<Target, Outcome> unanswered = new ConcurrentHashMap<>();

    /** An order shares its target with a cancel by its client order id, and an amendment with the next one. */
    private record Target(long account, long orderId, String clientOrderId) {}

    BinaryLine(final RunningExchange exchange, final LoadSettings settings) {
        for (int i = 0; i < settings.accounts(); i++) {
            final long account = settings.firstAccount() + i;
            clients.put(
                    account,
                    BinaryClient.launch(new BinaryClientContext()
                            .gateways(exchange.binaryGateways(0))
                            .testAccount(account)
                            .name("binary-" + account)));
        }
    }

    @Override
    public boolean carries(final Kind kind) {
        return !kind.isRead();
    }

    @Override
    public boolean repeats(final Line other) {
        return other == this;
    }

    @Override
    public long retryWindowNs() {
        return 0;
    }

    @Override
    public String gateway() {
        return NAME;
    }

    @Override
    public CompletableFuture<Reply> send(final Call call) {
        final Outcome outcome = new Outcome();
        track(call, outcome);
        final BinaryCommand command = BinaryCommand.of(call.request());
        if (!clients.get(call.account()).submit(command.buffer(), 0, command.length(), TIMEOUT_NS, outcome)) {
            outcome.reply.complete(Reply.without(Reply.Result.REFUSED, "window full"));
        }
        return outcome.reply;
    }

    @Override
    public void close() {
        clients.values().forEach(BinaryClient::close);
    }

    /** Notes which unanswered command this one undoes, because the client revokes that one if it changes gateways. */
    private void track(final Call call, final Outcome outcome) {
        final Request request = call.request();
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

    private static final class Outcome implements BinaryOutcomeListener {
        private final CompletableFuture<Reply> reply = new CompletableFuture<>();
        private final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        private volatile boolean isUndone;

        @Override
        public void onOutcome(final CommandOutcomeDecoder outcome) {
            final RejectReason reason = outcome.rejectReason();
            if (reason != RejectReason.NONE) {
                reply.complete(Reply.without(
                        TRANSIENT_REASONS.contains(reason) ? Reply.Result.REFUSED : Reply.Result.REJECTED,
                        "binary " + reason.name()));
                return;
            }
            final SeenOrder order = new SeenOrder(
                    outcome.orderId(),
                    outcome.orderStatus().name().toLowerCase(Locale.ROOT),
                    outcome.filledQuantity(),
                    outcome.leavesQuantity());
            reply.complete(Reply.accepted(
                    Response.written(outcome.firstSequence(), outcome.lastSequence(), order, List.of())));
        }

        @Override
        public void onFailure(final BinaryFailure failure, final RejectCode code) {
            final boolean isClientsChoice = code == RejectCode.NULL_VAL && System.nanoTime() - deadlineNs < 0;
            if (failure == BinaryFailure.NO_EFFECT && isClientsChoice && isUndone) {
                // The load has withdrawn this command itself. The judge still checks that it has no effect.
                reply.complete(Reply.without(Reply.Result.REJECTED, "binary REVOKED"));
                return;
            }
            reply.complete(Reply.without(
                    failure == BinaryFailure.NO_EFFECT ? Reply.Result.REFUSED : Reply.Result.IN_DOUBT,
                    "binary " + (code == RejectCode.NULL_VAL ? failure.name() : code.name())));
        }
    }
}
