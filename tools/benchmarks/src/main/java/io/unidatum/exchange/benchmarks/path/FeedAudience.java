package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.drills.exchange.ApiKey;
import java.io.IOException;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Subscribers of one channel, which time each update's arrival at the last of them. Only one update is under way at a
 * time, so none is conflated. The exchange runs on this machine, so its timestamps come from the same clock.
 */
final class FeedAudience implements AutoCloseable {
    private static final long TIMEOUT_S = 30;
    private static final long MEAN_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** A series begins with this fraction of its samples and time, which is not counted. */
    private static final int LEAD_IN_DIVISOR = 10;

    private final Poller poller = new Poller();
    private final BlockingQueue<Arrival> arrivals = new ArrayBlockingQueue<>(1);
    private final SplittableRandom random = new SplittableRandom(1);
    private final AtomicInteger snapshots = new AtomicInteger();
    private final FeedChannel channel;
    private final int subscribers;
    private final CountDownLatch subscribed;
    private int received;

    private record Arrival(Instant timestamp, Instant time) {}

    /** Connects the subscribers and waits until all subscriptions are confirmed. */
    FeedAudience(final int port, final AccountKeys keys, final FeedChannel channel, final int subscribers)
            throws IOException, InterruptedException {
        this.channel = channel;
        this.subscribers = subscribers;
        subscribed = new CountDownLatch(subscribers);
        final ApiKey taker = keys.of(FeedProbe.TAKER);
        for (int i = 0; i < subscribers; i++) {
            channel.subscribe(poller, port, FeedProbe.SYMBOL, taker, this::onMessage);
        }
        poller.start();
        if (!subscribed.await(TIMEOUT_S, TimeUnit.SECONDS)) {
            throw timeout(subscribed.getCount() + " subscriptions");
        }
    }

    /** Times a series of updates after a lead-in, until there are enough samples or the time is over. */
    FeedSamples sample(final FeedProbe probe, final int samples, final long maxNs) throws InterruptedException {
        measure(probe, 0, samples / LEAD_IN_DIVISOR, maxNs / LEAD_IN_DIVISOR);
        return measure(probe, MEAN_PAUSE_NS, samples, maxNs);
    }

    /**
     * Sends orders until there are enough samples or the time is over.
     *
     * @param meanPauseNs before each order. The pauses are random, so the orders are out of step with any timer.
     */
    FeedSamples measure(final FeedProbe probe, final long meanPauseNs, final long maxSamples, final long maxNs)
            throws InterruptedException {
        final FeedSamples samples = new FeedSamples();
        final long startNs = System.nanoTime();
        do {
            LockSupport.parkNanos(random.nextLong(2 * meanPauseNs + 1));
            final int snapshotsBefore = snapshots.get();
            final Instant sent = Instant.now();
            final long responseNs = probe.sell();
            final Arrival arrival = awaitUpdate(snapshotsBefore);
            if (arrival != null) {
                samples.add(sent, arrival.timestamp(), arrival.time(), responseNs);
            }
        } while (samples.count() < maxSamples && System.nanoTime() - startNs < maxNs);
        return samples;
    }

    @Override
    public void close() throws IOException {
        poller.close();
    }

    /** Returns null if a new snapshot has taken the update's place, which can happen just after subscribing. */
    private Arrival awaitUpdate(final int snapshotsBefore) throws InterruptedException {
        for (int second = 0; second < TIMEOUT_S; second++) {
            final Arrival arrival = arrivals.poll(1, TimeUnit.SECONDS);
            if (arrival != null || snapshots.get() != snapshotsBefore) {
                return arrival;
            }
        }
        throw timeout("an update");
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
        } else if (!channel.isUpdate(message)) {
            if (message.contains("\"snapshot\":true")) {
                snapshots.incrementAndGet();
            }
        } else if (++received == subscribers) {
            final Instant now = Instant.now();
            received = 0;
            arrivals.add(new Arrival(channel.timeOf(message), now));
        }
    }
}
