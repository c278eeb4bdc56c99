package io.unidatum.exchange.cli.admin;

import io.unidatum.exchange.client.CommandResult;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Stands in the cluster's place to see what an action would send: the action ends there. Not thread safe. */
final class Rehearsal extends OperatorClient {
    private DirectBuffer command;
    private String proposal;

    Rehearsal() {
        super(null, null);
    }

    /** The action had come to the point of sending. Without a stack: it is no fault. */
    static final class Ended extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Ended() {
            super("a rehearsal sends nothing", null, false, false);
        }
    }

    /** The command that would have been sent; null if it was none for the state machine. */
    DirectBuffer command() {
        return command;
    }

    void propose(final String instruction) {
        proposal = instruction;
    }

    /** The action as an instruction, if it has worded one. */
    String proposalOr(final String outcome) {
        return proposal == null ? outcome : proposal;
    }

    @Override
    CompletableFuture<CommandResult> send(final Request request) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MAX_LENGTH]);
        request.encode(buffer, 0, 0, 0);
        command = buffer;
        throw new Ended();
    }

    @Override
    CompletableFuture<Void> requestSnapshot() {
        throw new Ended();
    }

    @Override
    public void close() {
        // There is no session.
    }
}
