package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.fault.Fault;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Sends batches of IOC orders back to back. */
final class OrderFlood implements Fault {
    /** The number of orders per batch. */
    static final int BATCH = 64;

    private static final int FIRST_ACCOUNT = 1_041;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private final RunningExchange exchange;
    private final int clients;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isOver;

    OrderFlood(final RunningExchange exchange, final int clients) {
        this.exchange = exchange;
        this.clients = clients;
    }

    /** Builds a maximum-size batch of identical orders. */
    static ObjectNode batch(final ObjectNode order) {
        final ObjectNode batch = MAPPER.createObjectNode();
        final ArrayNode orders = batch.putArray("orders");
        for (int i = 0; i < BATCH; i++) {
            orders.add(order);
        }
        return batch;
    }

    @Override
    public String description() {
        return clients + " clients send batches of orders";
    }

    @Override
    public void begin() {
        for (int i = 0; i < clients; i++) {
            final Trader trader = exchange.trader(FIRST_ACCOUNT + i);
            threads.add(Daemons.start("flood-" + i, () -> send(trader)));
        }
    }

    private void send(final Trader trader) {
        final ObjectNode batch = batch(Trader.limit("DEC/USD", "buy", "1", "50").put("time_in_force", "IOC"));
        final String name = "flood-" + trader.account() + "-" + System.nanoTime() + "-";
        for (long i = 0; !isOver; i++) {
            try {
                trader.post("/api/v1/orders/batch", batch, name + i);
            } catch (final RuntimeException ex) {
                // Some faults cause requests to fail; pause and continue.
                LockSupport.parkNanos(RETRY_NS);
            }
        }
    }

    @Override
    public void heal() {
        isOver = true;
        threads.forEach(thread -> Unchecked.await(thread::join));
    }
}
