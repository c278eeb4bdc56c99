package io.unidatum.exchange.gateway;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Places, amends and cancels random orders for a few accounts on a background thread. */
public final class RandomTrading implements AutoCloseable {
    public static final long FIRST_ACCOUNT = 1001;
    public static final int ACCOUNTS = 3;

    private final List<Placed> orders = new ArrayList<>();
    private final RestClient rest;
    private final long firstAccount;
    private final Random random;
    private final Thread thread = new Thread(this::run, "random-trading");
    private volatile boolean closed;
    private volatile Throwable failure;
    private long acknowledged;

    /** An acknowledged order. {@code isClosed} is its state at the time of the acknowledgement. */
    public record Placed(long account, long orderId, String clientOrderId, boolean isClosed) {}

    private RandomTrading(final RestClient rest, final long firstAccount, final long seed) {
        this.firstAccount = firstAccount;
        this.rest = rest;
        this.random = new Random(seed);
    }

    public static RandomTrading begin(final RestClient rest, final long seed) {
        return begin(rest, FIRST_ACCOUNT, seed);
    }

    /** Trades in the client's market, for three consecutive accounts. */
    public static RandomTrading begin(final RestClient rest, final long firstAccount, final long seed) {
        final RandomTrading trading = new RandomTrading(rest, firstAccount, seed);
        trading.thread.start();
        return trading;
    }

    /** Waits until {@code count} more orders have been placed. Times out only if progress stops. */
    public void awaitOrders(final int count) {
        final int wanted = size() + count;
        for (int placed = size(); placed < wanted && failure == null; placed = size()) {
            final int before = placed;
            await().until(() -> size() > before || failure != null);
        }
        if (failure != null) {
            throw new AssertionError("trading has failed", failure);
        }
    }

    /** Returns a random acknowledged order. */
    public synchronized Placed any(final Random chooser) {
        return orders.get(chooser.nextInt(orders.size()));
    }

    /** Returns the last acknowledged sequence, which later queries may rely on. */
    public synchronized long acknowledged() {
        return acknowledged;
    }

    /** Stops trading and waits for the last response. */
    public void end() {
        closed = true;
        try {
            thread.join();
        } catch (final InterruptedException ex) {
            throw new AssertionError(ex);
        }
    }

    @Override
    public void close() {
        end();
    }

    private synchronized int size() {
        return orders.size();
    }

    private void run() {
        try {
            while (!closed) {
                step();
            }
        } catch (final RuntimeException | AssertionError ex) {
            failure = ex;
        }
    }

    private void step() {
        final long account = firstAccount + random.nextInt(ACCOUNTS);
        final RestClient trader = rest.as(account);
        final int kind = random.nextInt(10);
        if (kind == 0 && size() > 0) {
            final Placed order = any(random);
            took(rest.as(order.account()).delete("/api/v1/orders/" + order.orderId()));
            return;
        }
        if (kind == 1 && size() > 0) {
            final Placed order = any(random);
            took(rest.as(order.account())
                    .put("/api/v1/orders/" + order.orderId(), "{\"price\":" + (95 + random.nextInt(10)) + "}"));
            return;
        }
        // A client may use an id again once its order is closed.
        final String clientOrderId = "c" + random.nextInt(100);
        final RestClient.Response response = trader.post(
                "/api/v1/orders",
                "{\"symbol\":\"" + rest.symbol() + "\",\"side\":\"" + (random.nextBoolean() ? "buy" : "sell")
                        + "\",\"type\":\"limit\",\"quantity\":" + (1 + random.nextInt(9)) + ",\"price\":"
                        + (95 + random.nextInt(10)) + ",\"time_in_force\":\"" + (kind < 4 ? "IOC" : "GTC")
                        + "\",\"client_order_id\":\"" + clientOrderId + "\"}");
        took(response);
        if (response.status() == 201) {
            final JsonNode order = response.json();
            final String status = order.path("status").asText();
            synchronized (this) {
                orders.add(new Placed(
                        account,
                        order.path("order_id").asLong(),
                        clientOrderId,
                        !status.equals("new") && !status.equals("partially_filled")));
            }
        }
    }

    private synchronized void took(final RestClient.Response response) {
        if (response.status() == 500) {
            throw new AssertionError(response.json().toString());
        }
        acknowledged = Math.max(acknowledged, response.json().path("sequence").asLong());
    }
}
