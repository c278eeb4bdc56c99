package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.client.binary.BinaryFailure;
import io.unidatum.exchange.client.binary.BinaryOutcomeListener;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.protocol.CommandEncoder;
import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.session.RejectCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** A market maker's succession of clients, each of which resumes the events of the last. Confined to its thread. */
final class MakerSession implements AutoCloseable {
    private static final long COMMAND_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long GRACE_PERIOD_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long LOGOUT_TIMEOUT_S = 5;

    /** Stands for a command that was refused or is in doubt. */
    static final long NOT_ACCEPTED = -1;

    private final RunningExchange exchange;
    private final long account;
    private final boolean numbersCommands;
    private final MakerView view;

    private BinaryClient client;
    private long connectionId = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
    private volatile long lastSequence;

    MakerSession(
            final RunningExchange exchange, final long account, final boolean numbersCommands, final MakerView view) {
        this.exchange = exchange;
        this.account = account;
        this.numbersCommands = numbersCommands;
        this.view = view;
        client = launch(0);
    }

    long connectionId() {
        return connectionId;
    }

    /** The last event of any command that was accepted. */
    long lastSequence() {
        return lastSequence;
    }

    /** Submits a command. The future gives its last sequence, which is 0 without events, or {@link #NOT_ACCEPTED}. */
    CompletableFuture<Long> submit(final CommandEncoder command) {
        final CompletableFuture<Long> result = new CompletableFuture<>();
        final BinaryOutcomeListener listener = new BinaryOutcomeListener() {
            @Override
            public void onOutcome(final CommandOutcomeDecoder outcome) {
                lastSequence = Math.max(lastSequence, outcome.lastSequence());
                result.complete(outcome.rejectReason() == RejectReason.NONE ? outcome.lastSequence() : NOT_ACCEPTED);
            }

            @Override
            public void onFailure(final BinaryFailure failure, final RejectCode code) {
                result.complete(NOT_ACCEPTED);
            }
        };
        if (!client.submit(command, COMMAND_TIMEOUT_NS, listener)) {
            result.complete(NOT_ACCEPTED);
        }
        return result;
    }

    /** Logs out and goes on with a new logical connection. Returns whether the logout was confirmed. */
    boolean logOut() {
        final boolean isConfirmed = client.logOut(LOGOUT_TIMEOUT_S, TimeUnit.SECONDS);
        reconnect(connectionId + 1);
        return isConfirmed;
    }

    /** Drops the client as if its process had died, and goes on with the given logical connection. */
    void reconnect(final long nextConnectionId) {
        client.abandon();
        final long position = client.status().eventsThrough();
        view.resumeAfter(position);
        connectionId = nextConnectionId;
        client = launch(position);
    }

    @Override
    public void close() {
        client.logOut(LOGOUT_TIMEOUT_S, TimeUnit.SECONDS);
    }

    private BinaryClient launch(final long eventsAfter) {
        // Consecutive connections begin at different gateways, so that each gateway's faults meet a maker.
        final int firstGateway = (int) (connectionId % exchange.copies("GATEWAYS"));
        return BinaryClient.launch(new BinaryClientContext()
                .gateways(exchange.binaryGateways(firstGateway))
                .testAccount(account)
                .cancelOnDisconnect(connectionId, GRACE_PERIOD_NS)
                .numberCommands(numbersCommands)
                .eventsAfter(eventsAfter)
                .eventListener(view)
                .name("maker-" + account));
    }
}
