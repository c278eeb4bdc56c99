package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryOutcomeListener;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.history.Kind;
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

    private static final class Outcome implements BinaryOutcomeListener {
        private final CompletableFuture<Reply> reply = new CompletableFuture<>();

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
            reply.complete(Reply.without(
                    failure == BinaryFailure.NO_EFFECT ? Reply.Result.REFUSED : Reply.Result.IN_DOUBT,
                    "binary " + (code == RejectCode.NULL_VAL ? failure.name() : code.name())));
        }
    }
}
