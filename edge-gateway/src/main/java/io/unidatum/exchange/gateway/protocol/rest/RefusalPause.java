package io.unidatum.exchange.gateway.protocol.rest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Slows down the connections that keep sending orders to an overloaded gateway. A refusal costs the event loop nearly
 * as much as an order, so unlimited refusals would displace the orders that the exchange can take.
 *
 * <p>A connection's first refusal is sent at once. Further refusals wait for the end of a pause, which is shorter than
 * {@code Retry-After}. Other requests of the connection are not affected. Confined to one event loop.
 *
 * @param <C> the type of a connection.
 */
final class RefusalPause<C> {
    static final long LENGTH_MS = 500;

    private final Map<C, List<Runnable>> waiting = new HashMap<>();
    private final Consumer<Runnable> afterPause;

    /** {@code afterPause} runs a task on this event loop after {@link #LENGTH_MS}. */
    RefusalPause(final Consumer<Runnable> afterPause) {
        this.afterPause = afterPause;
    }

    /** Sends a refusal now, or at the end of the connection's pause. */
    void send(final C connection, final Runnable refusal) {
        final List<Runnable> refusals = waiting.get(connection);
        if (refusals == null) {
            begin(connection);
            refusal.run();
        } else {
            refusals.add(refusal);
        }
    }

    private void begin(final C connection) {
        waiting.put(connection, new ArrayList<>());
        afterPause.accept(() -> end(connection));
    }

    private void end(final C connection) {
        final List<Runnable> refusals = waiting.remove(connection);
        if (!refusals.isEmpty()) {
            begin(connection);
            refusals.forEach(Runnable::run);
        }
    }
}
