package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Sample;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Subscribers of one channel, which time each update from its order's timestamp to the last of them. Only one update is
 * under way at a time, so none is conflated. Both times come from the local clock.
 */
final class FeedAudience implements AutoCloseable {
    private static final long TIMEOUT_S = 30;

    /** A random pause keeps the orders out of step with the exchange's timers. */
    private static final long MAX_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(4);

    private final Poller poller = new Poller();
    private final BlockingQueue<Long> latencies = new ArrayBlockingQueue<>(1);
    private final SplittableRandom random = new SplittableRandom(1);
    private final FeedChannel channel;
    private final int subscribers;
    private final CountDownLatch subscribed;
    private int received;

    /** Connects the subscribers and waits until all subscriptions are confirmed. */
    FeedAudience(final int port, final FeedChannel channel, final int subscribers)
            throws IOException, InterruptedException {
        this.channel = channel;
        this.subscribers = subscribers;
        subscribed = new CountDownLatch(subscribers);
        for (int i = 0; i < subscribers; i++) {
            new Subscriber(poller, port, channel.subscription(), this::onMessage);
        }
        poller.start();
        if (!subscribed.await(TIMEOUT_S, TimeUnit.SECONDS)) {
            throw timeout(subscribed.getCount() + " subscriptions");
        }
    }

    /** Sends orders for the given time, and returns the latencies of their updates. */
    Sample measure(final FeedProbe probe, final long durationNs) throws InterruptedException {
        final Sample sample = new Sample();
        final long startNs = System.nanoTime();
        do {
            LockSupport.parkNanos(random.nextLong(MAX_PAUSE_NS));
            probe.sell();
            final Long latencyNs = latencies.poll(TIMEOUT_S, TimeUnit.SECONDS);
            if (latencyNs == null) {
                throw timeout("an update");
            }
            sample.answered(true);
            sample.latency(latencyNs);
        } while (System.nanoTime() - startNs < durationNs);
        return sample;
    }

    @Override
    public void close() throws IOException {
        poller.close();
    }

    private IllegalStateException timeout(final String what) {
        poller.check();
        return new IllegalStateException("timed out waiting for " + what + " of " + channel.label());
    }

    private void onMessage(final String message) {
        if (subscribed.getCount() > 0) {
            if (message.startsWith("{\"type\":\"subscribed\"")) {
                subscribed.countDown();
            }
        } else if (channel.isUpdate(message) && ++received == subscribers) {
            final Instant now = Instant.now();
            received = 0;
            latencies.add(channel.timeOf(message).until(now, ChronoUnit.NANOS));
        }
    }
}
