package io.unidatum.exchange.benchmarks.capacity;

import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import io.unidatum.exchange.driver.RestResponse;
import io.unidatum.exchange.driver.Trader;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Sends one order after another over REST in the background, and records the longest wait for an acknowledgement. */
final class LatencyProbe implements AutoCloseable {
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Trader trader;
    private final Thread thread = Daemons.named("probe").newThread(this::run);
    private final Set<String> errors = new ConcurrentSkipListSet<>();
    private volatile boolean isRunning = true;
    private volatile long acknowledgedNs = System.nanoTime();
    private volatile long longestNs;

    LatencyProbe(final RunningExchange exchange) {
        trader = exchange.trader(1002);
        thread.start();
    }

    /** Waits for one more acknowledgement, so that a pause in progress is included. */
    double longestPauseMs() {
        final long nowNs = System.nanoTime();
        Await.until("an order is accepted", Observer.TIMEOUT, () -> acknowledgedNs - nowNs > 0);
        return longestNs / 1e6;
    }

    List<String> errors() {
        return List.copyOf(errors);
    }

    @Override
    public void close() {
        isRunning = false;
        Unchecked.await(thread::join);
    }

    private void run() {
        while (isRunning) {
            final long startNs = System.nanoTime();
            while (isRunning && !place()) {
                LockSupport.parkNanos(PAUSE_NS);
            }
            longestNs = Math.max(longestNs, System.nanoTime() - startNs);
            acknowledgedNs = System.nanoTime();
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private boolean place() {
        try {
            final RestResponse response =
                    trader.place(Trader.limit("BTC/USD", "buy", "0.001", "1").put("time_in_force", "IOC"));
            if (response.status() == 201) {
                return true;
            }
            errors.add(response.status() + " " + response.errorCode());
        } catch (final UncheckedIOException ex) {
            errors.add(ex.getCause().toString());
        }
        return false;
    }
}
