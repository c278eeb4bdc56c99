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
 * {@code Retry-After}. Many connections could still keep a slow machine busy with refusals. So the pause is repeated a
 * few times while the refusals exceed their share of the responses. Other requests of the connection are not affected.
 * Confined to one event loop.
 *
 * @param <C> the type of a connection.
 */
final class RefusalPause<C> {
    static final long LENGTH_MS = 500;

    /** Bounds the time for which a refusal keeps its connection from carrying a cancel. */
    static final int MAX_PAUSES = 4;

    static final int ORDERS_PER_REFUSAL = 4;

    /** A few connections cost little, so their pauses are not repeated even if no order succeeds. */
    static final int FEW_CONNECTIONS = 64;

    private static final int MAX_CREDIT = 256 * ORDERS_PER_REFUSAL;

    private final Map<C, List<Runnable>> waiting = new HashMap<>();
    private final Consumer<Runnable> afterPause;

    /** The recent orders that no refusal has been set against. */
    private int credit;

    /** {@code afterPause} runs a task on this event loop after {@link #LENGTH_MS}. */
    RefusalPause(final Consumer<Runnable> afterPause) {
        this.afterPause = afterPause;
    }

    /** Records the response to an order that was not refused. */
    void onOrderServed() {
        credit = Math.min(MAX_CREDIT, credit + 1);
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
        afterPause.accept(() -> end(connection, 1));
    }

    private void end(final C connection, final int pauses) {
        final List<Runnable> refusals = waiting.get(connection);
        if (refusals.isEmpty()) {
            waiting.remove(connection);
            return;
        }

        final int cost = refusals.size() * ORDERS_PER_REFUSAL;
        if (cost > credit && waiting.size() > FEW_CONNECTIONS && pauses < MAX_PAUSES) {
            afterPause.accept(() -> end(connection, pauses + 1));
            return;
        }
        credit = Math.max(0, credit - cost);
        begin(connection);
        refusals.forEach(Runnable::run);
    }
}
