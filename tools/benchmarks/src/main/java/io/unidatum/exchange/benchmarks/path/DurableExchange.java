package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Flush;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A new exchange at {@code FILE_SYNC_LEVEL=1} without rate limits. */
public final class DurableExchange {
    private static final long MAX_SLICE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long MIN_SLICE_NS = TimeUnit.SECONDS.toNanos(1);

    private final RunningExchange exchange;
    private final AccountKeys keys;
    private final long startUpNs;
    private final Lags lags;

    private DurableExchange(final StartedExchange started) {
        exchange = started.running();
        keys = started.keys();
        startUpNs = started.startUpNs();
        lags = new Lags(exchange);
    }

    /** Returns when the exchange reports that it is ready. {@code cleanup} stops it. */
    public static DurableExchange start(final Distribution build, final Path folder, final Cleanup cleanup)
            throws IOException {
        final Map<String, String> settings = new HashMap<>(Limits.LIFTED);
        settings.putAll(Flush.DURABLE);
        settings.putAll(Distribution.SAME_JDK);
        return new DurableExchange(StartedExchange.start(build, folder, settings, cleanup));
    }

    public Traders overRest(final int connections) throws IOException {
        return overRest(connections, OrderKind.CROSSING);
    }

    public Traders overRest(final int connections, final OrderKind kind) throws IOException {
        return Traders.overRest(exchange.ports().rest(0), keys, connections, kind);
    }

    public Traders overBinary(final int pairs) throws IOException {
        return Traders.overBinary(exchange.ports().binary(0), keys, pairs);
    }

    /** Logs on pairs of sessions that send single orders. {@code inFlight} is for each pair, and at most 256. */
    public Traders overBinarySingly(final int pairs, final int inFlight, final OrderKind kind) throws IOException {
        return Traders.overBinarySingly(exchange.ports().binary(0), keys, pairs, inFlight, kind);
    }

    /** Waits for the ledger and market data. Call as soon as a load has ended. */
    public Throughput catchUp(final Sample load) throws InterruptedException {
        return new Throughput(load, lags.awaitConsumers().bothNs());
    }

    /** Waits until the ledger and market data have processed what the journal holds now. */
    public void awaitReaders() throws InterruptedException {
        lags.awaitConsumers();
    }

    /** Trades at full speed for about the given time, which includes catching up. */
    public void warmUp(final Traders traders, final long durationNs) throws InterruptedException {
        final long deadlineNs = System.nanoTime() + durationNs;
        for (long leftNs = durationNs; leftNs > 0; leftNs = deadlineNs - System.nanoTime()) {
            catchUp(traders.closed(Math.max(MIN_SLICE_NS, Math.min(MAX_SLICE_NS, leftNs / 2))));
        }
    }

    /** Warms up over REST while one subscriber of each channel watches, so that the channels' code is compiled too. */
    void warmUpChannels(final List<FeedChannel> channels, final int connections, final long durationNs)
            throws IOException, InterruptedException {
        try (Traders traders = overRest(connections);
                Poller subscribers = new Poller()) {
            for (final FeedChannel channel : channels) {
                channel.subscribe(
                        subscribers,
                        exchange.ports().webSocket(0),
                        OrderKind.CROSSING.symbol(),
                        keys.of(AccountKeys.FIRST_ACCOUNT),
                        message -> {});
            }
            subscribers.start();
            warmUp(traders, durationNs);
        }
    }

    /** Returns the ids of all processes by name, including the launcher, PostgreSQL and Redis. */
    public Map<String, Long> pids() {
        return exchange.processes().all();
    }

    /** Returns the sum of the nodes' election counts. */
    public long elections() {
        return exchange.cluster().elections();
    }

    long startUpNs() {
        return startUpNs;
    }

    public AccountKeys keys() {
        return keys;
    }

    public RunningExchange running() {
        return exchange;
    }
}
