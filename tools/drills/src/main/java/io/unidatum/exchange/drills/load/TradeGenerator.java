package io.unidatum.exchange.drills.load;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import java.time.Duration;
import java.util.Random;

/**
 * Generates many trades from few orders: an iceberg order that displays a hundredth of its quantity, and one order that
 * fills it. The two accounts swap roles so that neither runs out of funds. Runs on its own thread.
 */
public final class TradeGenerator implements Runnable {
    /** The number of trades per pair of orders. */
    public static final int TRADES = 100;

    private static final String SYMBOL = "DEC/USD";
    private static final int BAD_REQUEST = 400;
    private static final int TOO_MANY = 429;
    private static final int SERVER_ERROR = 500;
    private static final int LOWEST_CENTS = 9_900;
    private static final int PRICES = 201;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Trader[] traders;
    private final long pairs;
    private final Random random;

    /** Creates a generator of at least {@code trades} trades between two accounts that are not otherwise in use. */
    public TradeGenerator(final Trader first, final Trader second, final long trades, final long seed) {
        this.traders = new Trader[] {first, second};
        this.pairs = (trades + TRADES - 1) / TRADES;
        this.random = new Random(seed);
    }

    /** Returns the total number of trades: the requested number, rounded up to whole pairs of orders. */
    public long trades() {
        return pairs * TRADES;
    }

    @Override
    public void run() {
        for (long i = 0; i < pairs; i++) {
            final int turn = (int) (i % 2);
            final int cents = LOWEST_CENTS + random.nextInt(PRICES);
            final String price = cents / 100 + "." + cents / 10 % 10 + cents % 10;
            final String quantity = Integer.toString(TRADES);
            place(
                    traders[turn],
                    "mill-maker-" + i,
                    Trader.limit(SYMBOL, random.nextBoolean() ? "sell" : "buy", quantity, price)
                            .put("display_quantity", "1"),
                    traders[1 - turn],
                    "mill-taker-" + i);
        }
    }

    private static void place(
            final Trader maker,
            final String makerKey,
            final ObjectNode order,
            final Trader taker,
            final String takerKey) {
        place(maker, order, makerKey);
        final ObjectNode other = order.deepCopy();
        other.remove("display_quantity");
        other.put("side", "buy".equals(order.path("side").asText()) ? "sell" : "buy");
        place(taker, other, takerKey);
    }

    /** Retries until the order is accepted. The key is also its client order id, by which it can be looked up. */
    private static void place(final Trader trader, final ObjectNode order, final String key) {
        order.put("client_order_id", key);
        final RetriedRequest request = new RetriedRequest(
                () -> send(trader, order, key),
                () -> trader.get("/api/v1/orders?client_order_id=" + key),
                list -> !list.body().path("orders").isEmpty(),
                System::nanoTime);
        Await.until("order " + key + " is taken", TIMEOUT, request::advance);
    }

    private static RestResponse send(final Trader trader, final ObjectNode order, final String key) {
        final RestResponse response = trader.post("/api/v1/orders", order, key);
        if (response.status() >= BAD_REQUEST && response.status() < SERVER_ERROR && response.status() != TOO_MANY) {
            throw new IllegalStateException("order " + key + " was refused: " + response.body());
        }
        return response;
    }
}
