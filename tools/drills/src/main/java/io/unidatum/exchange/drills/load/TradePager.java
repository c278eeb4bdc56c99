package io.unidatum.exchange.drills.load;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Pages through all DEC/USD trades, oldest first, while new ones arrive. If a gateway fails, it continues on the other
 * one after the last trade read. Runs on its own thread.
 */
public final class TradePager implements Runnable {
    /** The maximum wait for new trades; an empty page only means that there are none yet. */
    private static final long TIMEOUT_NS = Duration.ofMinutes(2).toNanos();

    private static final long PAUSE_NS = Duration.ofMillis(20).toNanos();

    private static final String PATH = "/api/v1/market/DEC-USD/trades?limit=1000&after=";

    private final RunningExchange exchange;
    private final long expected;
    private final List<String> trades = new ArrayList<>();
    private volatile int read;
    private volatile int gateway;
    private int changes;

    public TradePager(final RunningExchange exchange, final long expected) {
        this.exchange = exchange;
        this.expected = expected;
    }

    /** The number of trades read so far. */
    public int read() {
        return read;
    }

    /** Returns the index of the gateway currently in use. */
    public int gateway() {
        return gateway;
    }

    /** Returns the number of gateway failovers. Call only after the pager has finished. */
    public int changes() {
        return changes;
    }

    /** Returns the trades in the order read, each as id, price and quantity. Call only after the pager has finished. */
    public List<String> trades() {
        return trades;
    }

    @Override
    public void run() {
        String last = "0";
        long lastNs = System.nanoTime();
        while (trades.size() < expected && System.nanoTime() - lastNs < TIMEOUT_NS) {
            final JsonNode page = exchange.getJson(exchange.restUrl(gateway) + PATH + last);
            if (!page.path("trades").isArray() || page.has("warning")) {
                gateway = 1 - gateway;
                changes++;
                LockSupport.parkNanos(PAUSE_NS);
                continue;
            }
            if (page.path("trades").isEmpty()) {
                LockSupport.parkNanos(PAUSE_NS);
            }
            for (final JsonNode trade : page.path("trades")) {
                last = trade.path("trade_id").asText();
                lastNs = System.nanoTime();
                trades.add(last + " " + trade.path("price").asText() + " "
                        + trade.path("quantity").asText());
            }
            read = trades.size();
        }
    }
}
