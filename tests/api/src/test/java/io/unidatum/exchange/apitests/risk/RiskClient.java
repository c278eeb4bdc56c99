package io.unidatum.exchange.apitests.risk;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** One account's client in {@link RiskReductionTest}. All its orders bid 10 for one DEC. */
interface RiskClient extends AutoCloseable {
    String ACCEPTED = "accepted";

    /** More orders than a session may have in flight, and than a WebSocket may send other messages at once. */
    int BURST = 250;

    /** The commands that reduce risk. The cancels name the order {@code target}. */
    enum Command {
        CANCEL,
        CANCEL_BATCH,
        MASS_CANCEL,
        EMPTY_QUOTE,
        KILL_SWITCH,
        TIMER
    }

    /** Makes the next orders reach the session's own rate limit, if they would not do so by themselves. */
    default void approachOwnLimit() {}

    /** Sends orders, or quotes, that precede the command. Does not wait for their responses. */
    void sendOrders(boolean asQuotes);

    /** Sends a command. The result is {@link #ACCEPTED} or the refusal. */
    CompletableFuture<String> send(Command command);

    /** Waits until the client no longer retries its orders. */
    default void awaitOrders() {}

    @Override
    void close() throws IOException;

    /** Runs a blocking call on its own thread. */
    static CompletableFuture<String> inBackground(final Supplier<String> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task, "risk-client").start());
    }

    /** Reads a JSON response, in which any error has a code. */
    static String result(final JsonNode response) {
        return response.findValue("code") == null ? ACCEPTED : response.toString();
    }
}
