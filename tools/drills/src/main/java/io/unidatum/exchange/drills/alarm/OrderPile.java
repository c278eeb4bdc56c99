package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;

/** Places thousands of orders and cancels them with one command per firm, which emits megabytes of events. */
final class OrderPile {
    /** A firm may have at most 100,000 open orders. */
    private static final List<Integer> FIRMS = List.of(1_037, 1_038, 1_039, 1_040);

    private static final int CLIENTS = 8;
    private static final int OK = 200;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final AlarmTestExchange target;
    private final List<Trader> traders;
    private final int orders;

    /** The number of orders must be a multiple of {@link OrderFlood#BATCH}. */
    OrderPile(final AlarmTestExchange target, final int orders) {
        this.target = target;
        this.traders = FIRMS.stream().map(target.exchange()::trader).toList();
        this.orders = orders;
    }

    /** Places the orders, and raises the exchange's capacity meanwhile to admit them. */
    void place() throws Exception {
        // The default heaps suffice, because the other parts of the state are almost empty.
        target.operate(0, "admin", "capacity", "--orders=" + 2 * orders, "--force");
        try {
            sendBatches();
        } finally {
            target.operate(0, "admin", "capacity", "--profile=small");
        }
        // A batch succeeds even if its orders are rejected.
        target.prometheus().awaitResult("min(exchange_node_open_orders) >= " + orders);
    }

    private void sendBatches() throws Exception {
        final ObjectNode batch = OrderFlood.batch(Trader.limit("DEC/USD", "buy", "1", "1"));
        final String name = "pile-" + System.nanoTime() + "-";
        final List<Callable<RestResponse>> requests = new ArrayList<>();
        for (int i = 0; i < orders / OrderFlood.BATCH; i++) {
            final String key = name + i;
            final Trader trader = traders.get(i % traders.size());
            requests.add(() -> send(trader, batch, key));
        }
        final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try {
            for (final Future<RestResponse> request : clients.invokeAll(requests)) {
                final RestResponse response = request.get();
                if (response.status() != OK) {
                    throw new IllegalStateException("orders are refused: " + response);
                }
            }
        } finally {
            clients.shutdownNow();
        }
    }

    /** Backs off at the gateway's rate limit, which a fast machine reaches. */
    private static RestResponse send(final Trader trader, final ObjectNode batch, final String key) {
        final AtomicReference<RestResponse> response = new AtomicReference<>();
        Await.until("the gateway's rate limit admits a batch", TIMEOUT, () -> {
            response.set(trader.post("/api/v1/orders/batch", batch, key));
            return response.get().status() != TOO_MANY_REQUESTS;
        });
        return response.get();
    }

    /** Sends the mass cancels asynchronously; a response is delayed until the journal has accepted all its events. */
    void cancel() {
        traders.forEach(Trader::cancelAllAsync);
    }
}
