package io.unidatum.exchange.benchmarks.capacity;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Measures the operations that must be as quick on a full exchange as on an empty one. */
final class Responsiveness {
    static final String ORDER = "order_median";
    static final String HALT = "halt_median";

    private static final int COLD_START_ORDERS = 24_000;
    private static final int WARM_UP_ORDERS = 4000;
    private static final int ORDERS = 1000;
    private static final int HALTS = 3;

    private Responsiveness() {}

    /** Lets the JIT compilers of a fresh exchange do the work that they do elsewhere while the exchange is filled. */
    static void warmUp(final RunningExchange exchange) {
        IntStream.range(0, COLD_START_ORDERS).forEach(i -> order(exchange, i));
    }

    static void measure(final RunningExchange exchange, final Results results) {
        IntStream.range(0, WARM_UP_ORDERS).forEach(i -> order(exchange, i));
        results.figure(ORDER, medianMs(ORDERS, i -> order(exchange, i)), "ms");
        results.figure(HALT, medianMs(HALTS, i -> exchange.run(0, "admin", "halt", "ETH/USD")), "ms");
        final RestResponse response = exchange.trader(1001).place(Trader.limit("ETH/USD", "buy", "1", "1"));
        results.expect("the halt takes effect", "INSTRUMENT_HALTED", response.errorCode());
    }

    private static void order(final RunningExchange exchange, final int index) {
        // The accounts swap sides after each trade, so that neither runs out of funds.
        final String side = (index + index / 2) % 2 == 0 ? "sell" : "buy";
        final RestResponse response =
                exchange.trader(1001 + index % 2).place(Trader.limit("BTC/USD", side, "0.001", "100"));
        if (response.status() != 201) {
            throw new IllegalStateException("an order was refused: " + response);
        }
    }

    private static double medianMs(final int count, final IntConsumer operation) {
        final long[] durationsNs = new long[count];
        for (int i = 0; i < count; i++) {
            final long startNs = System.nanoTime();
            operation.accept(i);
            durationsNs[i] = System.nanoTime() - startNs;
        }
        Arrays.sort(durationsNs);
        return durationsNs[count / 2] / 1e6;
    }
}
