package io.unidatum.exchange.drills.alarm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.drills.exchange.Trader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Places thousands of orders for one account and cancels them with one command, which emits megabytes of events. */
final class OrderPile {
    private static final int ACCOUNT = 1_040;
    private static final int CLIENTS = 8;
    private static final int OK = 200;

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
        final List<Callable<Trader.Response>> requests = new ArrayList<>();
        for (int i = 0; i < orders / OrderFlood.BATCH; i++) {
            final String key = name + i;
            requests.add(() -> trader.post("/api/v1/orders/batch", batch, key));
        }
        final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try {
            for (final Future<Trader.Response> request : clients.invokeAll(requests)) {
                final Trader.Response response = request.get();
                if (response.status() != OK) {
                    throw new IllegalStateException("orders are refused: " + response);
                }
            }
        } finally {
            clients.shutdownNow();
        }
    }

    /** Sends the mass cancel asynchronously; the response is delayed until the journal has accepted all its events. */
    void cancel() {
        trader.cancelAllAsync();
    }
}
