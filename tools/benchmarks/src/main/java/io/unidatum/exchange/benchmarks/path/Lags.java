package io.unidatum.exchange.benchmarks.path;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.benchmarks.Means;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Measures how far market data and the ledger lag the journal under load, and how long they take to catch up. */
final class Lags {
    private static final long POLL_MS = 200;
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);

    private final RunningExchange exchange;
    private long ledger;
    private long marketData;

    Lags(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    /** Samples the lags for the given duration while other threads generate load. */
    void watch(final long durationNs) throws InterruptedException {
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < durationNs) {
            Thread.sleep(POLL_MS);
            final long written = written();
            ledger = Math.max(ledger, written - sequence(exchange.ledgerHealth()));
            marketData = Math.max(marketData, written - sequence(exchange.marketDataHealth(0)));
        }
    }

    /** Waits for the consumers to catch up with the journal, and prints the results. */
    void catchUp(final String figure, final Means means) throws InterruptedException {
        final long written = written();
        final long startNs = System.nanoTime();
        long marketDataNs = 0;
        while (sequence(exchange.ledgerHealth()) < written) {
            marketDataNs =
                    sequence(exchange.marketDataHealth(0)) < written ? System.nanoTime() - startNs : marketDataNs;
            if (System.nanoTime() - startNs > TIMEOUT_NS) {
                throw new IllegalStateException("the ledger does not catch up");
            }
            Thread.sleep(POLL_MS);
        }
        final long ledgerMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
        final long marketDataMs = TimeUnit.NANOSECONDS.toMillis(marketDataNs);
        System.out.printf(
                Locale.ROOT,
                "    behind the journal: market data at most %,d events, %,d ms after the end; ledger %,d, %,d ms%n",
                marketData,
                marketDataMs,
                ledger,
                ledgerMs);
        means.add(figure + "_ledger_lag", ledger, "events");
        means.add(figure + "_ledger_catch_up_ms", ledgerMs, "ms");
        means.add(figure + "_market_data_lag", marketData, "events");
        means.add(figure + "_market_data_catch_up_ms", marketDataMs, "ms");
    }

    private long written() {
        return exchange.nodeHealth(0).path("lastSequence").asLong();
    }

    private static long sequence(final JsonNode health) {
        return health.path("sequence").asLong();
    }
}
