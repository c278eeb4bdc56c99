package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Sample;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Measures the latency from a trade's cluster timestamp to its delivery to the last subscriber. Both times come from
 * the local clock.
 */
final class Deliveries implements AutoCloseable {
    private static final String TIME = "\"time\":\"";
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Poller poller = new Poller();
    private final int subscribers;
    private final Sample sample = new Sample();
    private final Sample afterOrder = new Sample();
    private final Sample responses = new Sample();
    /** Delivery counts by trade timestamp. Trades with the same timestamp arrive together. */
    private final Map<String, Integer> counts = new HashMap<>();

    private volatile long sentNs;
    private volatile int subscribed;
    private volatile long lastReceivedNs = System.nanoTime();

    /** Connects the subscribers and waits until all subscriptions are confirmed. */
    Deliveries(final int port, final int subscribers) throws IOException {
        this.subscribers = subscribers;
        for (int i = 0; i < subscribers; i++) {
            new Subscriber(poller, port, this::onMessage);
        }
        poller.start();
        await("the subscriptions", () -> subscribed == subscribers);
    }

    /** Waits until trades stop arriving, and returns their latencies to the last subscriber. */
    Sample await(final long durationNs) {
        await("the trades to end", () -> System.nanoTime() - lastReceivedNs > QUIET_NS);
        sample.duration(durationNs);
        return sample;
    }

    /** Records the send time of each order. The interval between orders must exceed the delivery latency. */
    Supplier<ByteBuffer> timing(final Supplier<ByteBuffer> orders) {
        return () -> {
            sentNs = System.nanoTime();
            return orders.get();
        };
    }

    /** Returns the latencies from sending an order to delivery of its trade. Call after {@link #await(long)}. */
    Sample afterOrder() {
        return afterOrder;
    }

    /** Records the response latency of a filled order. Orders that only rest are faster, and are ignored. */
    void onResponse(final ByteBuffer response) {
        final long latencyNs = System.nanoTime() - sentNs;
        if (StandardCharsets.UTF_8.decode(response).toString().contains("\"status\":\"filled\"")) {
            responses.latency(latencyNs);
        }
    }

    /** Returns the response latencies of the filled orders. */
    Sample responses() {
        return responses;
    }

    @Override
    public void close() throws IOException {
        poller.close();
    }

    private void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            poller.check();
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("waited in vain for " + what);
            }
            LockSupport.parkNanos(PARK_NS);
        }
    }

    private void onMessage(final String message) {
        if (message.startsWith("{\"type\":\"subscribed\"")) {
            subscribed++;
        } else if (message.startsWith("{\"type\":\"trades\"") && message.contains("\"snapshot\":false")) {
            final Instant now = Instant.now();
            for (int i = message.indexOf(TIME); i >= 0; i = message.indexOf(TIME, i + 1)) {
                final int start = i + TIME.length();
                onTrade(message.substring(start, message.indexOf('"', start)), now);
            }
        }
    }

    private void onTrade(final String time, final Instant now) {
        final long latencyNs = Instant.parse(time).until(now, ChronoUnit.NANOS);
        lastReceivedNs = System.nanoTime();
        if (counts.merge(time, 1, Integer::sum) == subscribers) {
            sample.answered(true);
            sample.latency(latencyNs);
            afterOrder.latency(lastReceivedNs - sentNs);
        }
    }
}
