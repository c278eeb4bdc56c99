package io.unidatum.exchange.benchmarks.path;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.benchmarks.Means;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Measures how far market data and the ledger lag the journal under load, and how long they take to catch up. */
final class Lags {
    private static final long POLL_MS = 200;
    private static final long CATCH_UP_POLL_MS = 50;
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
        final CatchUp catchUp = awaitConsumers();
        final long ledgerMs = TimeUnit.NANOSECONDS.toMillis(catchUp.ledgerNs());
        final long marketDataMs = TimeUnit.NANOSECONDS.toMillis(catchUp.marketDataNs());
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

    /**
     * Waits until both consumers have processed what the journal holds now.
     *
     * @throws IllegalStateException if they make no progress for two minutes.
     */
    CatchUp awaitConsumers() throws InterruptedException {
        final long startNs = System.nanoTime();
        final long written = written();
        long stored = 0;
        long published = 0;
        long ledgerNs = 0;
        long marketDataNs = 0;
        long progressNs = startNs;
        while (true) {
            final long before = stored + published;
            if (stored < written) {
                stored = Math.max(stored, sequence(exchange.ledgerHealth()));
                ledgerNs = System.nanoTime() - startNs;
            }
            if (published < written) {
                published = Math.max(published, sequence(exchange.marketDataHealth(0)));
                marketDataNs = System.nanoTime() - startNs;
            }
            if (stored >= written && published >= written) {
                return new CatchUp(ledgerNs, marketDataNs);
            }
            if (stored + published > before) {
                progressNs = System.nanoTime();
            } else if (System.nanoTime() - progressNs > TIMEOUT_NS) {
                throw new IllegalStateException(
                        (stored < written ? "the ledger" : "market data") + " does not catch up");
            }
            Thread.sleep(CATCH_UP_POLL_MS);
        }
    }

    /** Asks every node, because a follower may be behind. */
    long written() {
        long written = 0;
        for (int member = 0; member < RunningExchange.NODES.size(); member++) {
            final JsonNode health = exchange.nodeHealth(member);
            written = Math.max(written, health.path("lastSequence").asLong());
        }
        if (written == 0) {
            throw new IllegalStateException("no node reports its sequence");
        }
        return written;
    }

    private static long sequence(final JsonNode health) {
        return health.path("sequence").asLong();
    }

    record CatchUp(long ledgerNs, long marketDataNs) {
        long bothNs() {
            return Math.max(ledgerNs, marketDataNs);
        }
    }
}
