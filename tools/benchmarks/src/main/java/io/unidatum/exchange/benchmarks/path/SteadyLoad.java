package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Schedule;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Sends orders at a fixed rate in the background until it is stopped. */
final class SteadyLoad {
    private static final long SLICE_NS = TimeUnit.SECONDS.toNanos(1);

    private final FutureTask<Sample> load;
    private volatile boolean isStopped;

    SteadyLoad(final Traders traders, final double ordersPerSecond) {
        final Schedule slice = Schedule.even(traders.intervalNs(ordersPerSecond), SLICE_NS);
        load = new FutureTask<>(() -> {
            final Sample orders = new Sample();
            while (!isStopped) {
                orders.add(traders.open(slice));
            }
            return orders;
        });
        final Thread generator = new Thread(load, "load-generator");
        generator.setDaemon(true);
        generator.start();
    }

    /** Waits for the orders in flight, and returns the whole load's sample. */
    Sample stop() throws InterruptedException {
        isStopped = true;
        try {
            return load.get();
        } catch (final ExecutionException failure) {
            throw new IllegalStateException("the load failed", failure.getCause());
        }
    }
}
