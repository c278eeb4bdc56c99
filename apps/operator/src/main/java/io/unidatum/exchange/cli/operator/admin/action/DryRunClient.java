package io.unidatum.exchange.cli.operator.admin.action;

import io.unidatum.exchange.client.CommandResult;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A stand-in for the cluster session that captures an action's first command and then aborts the action. Not thread
 * safe.
 */
public final class DryRunClient extends OperatorClient {
    private final OperatorClient live;
    private DirectBuffer command;
    private String proposal;

    public DryRunClient(final OperatorClient live) {
        super(null, null);
        this.live = live;
    }

    /** Aborts the action just before its first change. It is used for control flow, so it has no stack trace. */
    public static final class Ended extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Ended() {
            super("a dry run sends nothing", null, false, false);
        }
    }

    /** Returns the captured command, or null if the action did not send a state machine command. */
    public DirectBuffer command() {
        return command;
    }

    void propose(final String instruction) {
        proposal = instruction;
    }

    /** Returns the action's imperative description, or the given text if it supplied none. */
    public String proposalOr(final String outcome) {
        return proposal == null ? outcome : proposal;
    }

    @Override
    public boolean isDryRun() {
        return true;
    }

    @Override
    public OperatorClient live() {
        return live;
    }

    @Override
    public CompletableFuture<CommandResult> send(final AdminRequest request) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MAX_LENGTH]);
        request.encode(buffer, 0, 0, 0);
        command = buffer;
        throw new Ended();
    }

    @Override
    public CompletableFuture<Void> requestSnapshot() {
        throw new Ended();
    }

    @Override
    public void close() {
        // There is no session.
    }
}
