package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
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

/** Places thousands of orders for one account and cancels them with one command, which emits megabytes of events. */
final class OrderPile {
    private static final int ACCOUNT = 1_040;
    private static final int CLIENTS = 8;
    private static final int OK = 200;
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Trader trader;
    private final int orders;

    OrderPile(final RunningExchange exchange, final int orders) {
        trader = exchange.trader(ACCOUNT);
        this.orders = orders;
    }

    /** Places the orders and waits for their acknowledgements. */
    void place() throws Exception {
        final ObjectNode batch = OrderFlood.batch(Trader.limit("DEC/USD", "buy", "0.1", "50"));
        final String name = "pile-" + System.nanoTime() + "-";
        final List<Callable<RestResponse>> requests = new ArrayList<>();
        for (int i = 0; i < orders / OrderFlood.BATCH; i++) {
            final String key = name + i;
            requests.add(() -> send(batch, key));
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
    private RestResponse send(final ObjectNode batch, final String key) {
        final AtomicReference<RestResponse> response = new AtomicReference<>();
        Await.until("the gateway's rate limit admits a batch", TIMEOUT, () -> {
            response.set(trader.post("/api/v1/orders/batch", batch, key));
            return response.get().status() != TOO_MANY_REQUESTS;
        });
        return response.get();
    }

    /** Sends the mass cancel asynchronously; the response is delayed until the journal has accepted all its events. */
    void cancel() {
        trader.cancelAllAsync();
    }
}
