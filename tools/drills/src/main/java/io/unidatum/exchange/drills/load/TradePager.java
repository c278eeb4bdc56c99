package io.unidatum.exchange.drills.load;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads all trades of DEC/USD page by page, oldest first, while more come in. When its gateway does not answer, it goes
 * on at the next one, behind the last trade that it has. Runs on a thread of its own.
 */
public final class TradePager implements Runnable {
    /** How long it waits for the last trades: an empty page says that there are no more yet. */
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

    /** The number of the gateway that it reads from now. */
    public int gateway() {
        return gateway;
    }

    /** How often it went on at another gateway; to be asked once it has ended. */
    public int changes() {
        return changes;
    }

    /** All trades in the order they came, each as id, price and quantity; to be asked for once it has ended. */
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
