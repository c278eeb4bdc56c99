package io.unidatum.exchange.drills.load;

import io.unidatum.exchange.client.binary.BinaryClient;
import io.unidatum.exchange.client.binary.BinaryClientContext;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.history.Kind;
import java.util.HashMap;
import java.util.Map;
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
    private final Map<Long, BinaryClient> clients = new HashMap<>();

    private final BinaryReplies replies = new BinaryReplies(TIMEOUT_NS, System::nanoTime);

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
    public CompletableFuture<AttemptResult> send(final LoadCall call) {
        final BinaryReplies.Outcome outcome = replies.expect(call);
        final BinaryCommand command = BinaryCommand.of(call.request());
        if (!clients.get(call.account()).submit(command.buffer(), 0, command.length(), TIMEOUT_NS, outcome)) {
            outcome.reply.complete(AttemptResult.without(AttemptResult.Result.REFUSED, "window full"));
        }
        return outcome.reply;
    }

    @Override
    public void close() {
        clients.values().forEach(BinaryClient::close);
    }
}
