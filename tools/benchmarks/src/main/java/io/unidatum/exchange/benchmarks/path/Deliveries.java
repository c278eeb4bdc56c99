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
 * How long after its time in the cluster a trade reaches the last of some subscribers. Both times are of this machine's
 * clock.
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
    /** Deliveries of each trade so far, by its time; trades of one moment arrive together. */
    private final Map<String, Integer> counts = new HashMap<>();

    private volatile long sentNs;
    private volatile int subscribed;
    private volatile long heardNs = System.nanoTime();

    /** Connects so many subscribers and waits until all are subscribed. */
    Deliveries(final int port, final int subscribers) throws IOException {
        this.subscribers = subscribers;
        for (int i = 0; i < subscribers; i++) {
            new Subscriber(poller, port, this::onMessage);
        }
        poller.start();
        await("the subscriptions", () -> subscribed == subscribers);
    }

    /** Waits until no more trades come, and returns how long each took to the last subscriber. */
    Sample await(final long durationNs) {
        await("the trades to end", () -> System.nanoTime() - heardNs > QUIET_NS);
        sample.duration(durationNs);
        return sample;
    }

    /** Notes when each order is sent. They must be further apart than a trade takes to arrive. */
    Supplier<ByteBuffer> timing(final Supplier<ByteBuffer> orders) {
        return () -> {
            sentNs = System.nanoTime();
            return orders.get();
        };
    }

    /** How long after its order was sent each trade had arrived; complete after {@link #await(long)}. */
    Sample afterOrder() {
        return afterOrder;
    }

    /** Notes the response to an order if it has traded: one that only rests is answered sooner. */
    void onResponse(final ByteBuffer response) {
        final long latencyNs = System.nanoTime() - sentNs;
        if (StandardCharsets.UTF_8.decode(response).toString().contains("\"status\":\"filled\"")) {
            responses.latency(latencyNs);
        }
    }

    /** How long after it was sent each order that traded had its response. */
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
        heardNs = System.nanoTime();
        if (counts.merge(time, 1, Integer::sum) == subscribers) {
            sample.answered(true);
            sample.latency(latencyNs);
            afterOrder.latency(heardNs - sentNs);
        }
    }
}
