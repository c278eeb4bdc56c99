package io.unidatum.exchange.cli.demo;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.driver.RestRequest;
import io.unidatum.exchange.driver.VertxRestDriver;
import io.unidatum.exchange.runtime.Daemons;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Trades continuously in the markets of a development exchange, on a background thread, until it is closed. Thread
 * safe.
 */
public final class SimulatedTraders implements AutoCloseable {
    /** The test account that quotes both sides of every market. */
    public static final long MAKER = 1052;

    /**
     * The test account that trades against the best prices. It shares one of the 8 default custody wallets with the
     * maker, so their trades need no transfers, which would fill the development DeCoin node's memory within days.
     */
    public static final long TAKER = 1060;

    /**
     * The trading page shows a young market in candles of a second, which need several trades each. The traders are
     * therefore brisk at first, and slow down once candles of a minute fill the chart, because PostgreSQL keeps every
     * order.
     */
    private static final Duration BRISK_TIME = Duration.ofMinutes(45);

    private static final Duration FIRST_QUOTES_TIMEOUT = Duration.ofSeconds(10);
    private static final int BRISK_ROUNDS_PER_INTERVAL = 4;
    private static final int MAX_BACKOFF_ROUNDS = 5;
    private static final int CONNECTIONS = 2;

    private final CountDownLatch quoted = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Daemons.named("simulated-traders").newThread(this::run);
    private final String host;
    private final List<Integer> ports;
    private final Duration interval;
    private final Duration stopTimeout;
    private final Consumer<String> events;

    /**
     * Creates the traders, which use no resources until they are started.
     *
     * @param ports the gateways' REST ports. After a failure, the traders move on to the next one.
     * @param interval the pause between two rounds of trading; for the first 45 minutes, a quarter of it.
     * @param stopTimeout how long {@link #close} waits for the quotes to be cancelled.
     * @param events receives messages for the console.
     */
    public SimulatedTraders(
            final String host,
            final List<Integer> ports,
            final Duration interval,
            final Duration stopTimeout,
            final Consumer<String> events) {
        this.host = host;
        this.ports = List.copyOf(ports);
        this.interval = interval;
        this.stopTimeout = stopTimeout;
        this.events = events;
    }

    /** Starts trading, and waits a limited time for the first quotes. The traders keep trying after that. */
    public void start() throws InterruptedException {
        thread.start();
        quoted.await(FIRST_QUOTES_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Stops trading and cancels the quotes. If the exchange is unavailable, its dead-man timer cancels them later. */
    @Override
    public void close() {
        closed.countDown();
        try {
            TimeUnit.MILLISECONDS.timedJoin(thread, stopTimeout.toMillis());
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        final List<VertxRestDriver> gateways = ports.stream()
                .map(port -> VertxRestDriver.pooled(host, port, CONNECTIONS, UserError::new))
                .toList();
        try {
            tradeUntilClosed(gateways).call(new RestRequest("DELETE", "/api/v1/orders?all=true", MAKER, null, null));
        } catch (final UserError ex) {
            // The gateway has already stopped. The dead-man timer will cancel the quotes.
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        } finally {
            gateways.forEach(VertxRestDriver::close);
        }
    }

    /** Trades until this object is closed, and returns the client of the gateway that was last in use. */
    private VertxRestDriver tradeUntilClosed(final List<VertxRestDriver> gateways) throws InterruptedException {
        final TradingRounds rounds = new TradingRounds(new Random(), events);
        final long startNs = System.nanoTime();
        int gateway = 0;
        int failures = 0;
        do {
            try {
                rounds.play(gateways.get(gateway));
                quoted.countDown();
                if (failures > 0) {
                    events.accept("simulated traders have resumed");
                }
                failures = 0;
            } catch (final RuntimeException ex) {
                if (failures == 0 && closed.getCount() > 0) {
                    events.accept("simulated traders are waiting for the exchange"
                            + (ex instanceof UserError ? "" : ": " + ex));
                }
                failures = Math.min(MAX_BACKOFF_ROUNDS, failures + 1);
                gateway = (gateway + 1) % gateways.size();
            }
        } while (!closed.await(pauseMs(System.nanoTime() - startNs, failures), TimeUnit.MILLISECONDS));
        return gateways.get(gateway);
    }

    private long pauseMs(final long elapsedNs, final int failures) {
        if (failures == 0 && elapsedNs < BRISK_TIME.toNanos()) {
            return interval.toMillis() / BRISK_ROUNDS_PER_INTERVAL;
        }
        return interval.toMillis() * Math.max(1, failures);
    }
}
