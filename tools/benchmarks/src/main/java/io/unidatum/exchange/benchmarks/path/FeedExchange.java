package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Settings;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A running build, and the single measurements that the feed benchmark takes of it. */
final class FeedExchange {
    private static final int LOAD_PAIRS = 4;

    /** Settlement's last transfers are confirmed within this time after a load. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(3);

    /** This includes one of the turns that reconciliation takes every 15 s. */
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(15);

    private final FeedPlan plan;
    private final DurableExchange exchange;
    private final Cleanup cleanup;
    private FeedProbe probe;

    /**
     * The result of a case.
     *
     * @param load the orders of the load beside it, which may be fewer than were offered; null at light load.
     */
    record Updates(FeedSamples samples, Throughput load) {}

    /** Starts the build and warms it up for the given cases. {@code cleanup} stops it. */
    FeedExchange(
            final Distribution build,
            final List<FeedCase> cases,
            final Settings settings,
            final FeedPlan plan,
            final Cleanup cleanup)
            throws IOException, InterruptedException {
        this.plan = plan;
        this.cleanup = cleanup;
        exchange = DurableExchange.start(build, cleanup.folder(settings, "bench-feed"), cleanup);
        warmUp(cases);
    }

    /** Starts a reader of commit times, which builds before 0.4.0 do not reveal. */
    CommitTimes readCommitTimes() {
        return new CommitTimes(exchange.running());
    }

    /** Saturates the binary port, and waits for the ledger and market data. */
    Throughput throughput() throws IOException, InterruptedException {
        try (Traders traders = exchange.overBinary(LOAD_PAIRS)) {
            return exchange.catchUp(traders.closed(plan.loadNs()));
        }
    }

    /** Times one REST order at a time. */
    Sample restOrders(final long durationNs) throws IOException, InterruptedException {
        try (Traders trader = exchange.overRest(1)) {
            return singleOrders(trader, durationNs);
        }
    }

    /** Times one binary order at a time. */
    Sample binaryOrders(final long durationNs) throws IOException, InterruptedException {
        try (Traders trader = exchange.overBinarySingly(1, 1, OrderKind.CROSSING)) {
            return singleOrders(trader, durationNs);
        }
    }

    /** Measures the cost at rest. Call directly after a load. */
    IdleCost idleCost() throws IOException, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(Math.min(SETTLE_NS, plan.maxNs()));
        return IdleCost.measure(exchange.pids(), Math.min(IDLE_NS, plan.maxNs()));
    }

    /**
     * Times the updates of a case until there are enough samples or the time is over.
     *
     * @param rate the orders a second that are offered meanwhile, if the case has a load.
     */
    Updates updates(final FeedCase feedCase, final double rate, final int samples, final long maxNs)
            throws IOException, InterruptedException {
        if (probe == null) {
            // The gateway would close a connection that was opened earlier and then left idle.
            probe = cleanup.add(new FeedProbe(exchange.running().ports().rest(0), exchange.keys()));
        }
        final int port = exchange.running().ports().webSocket(0);
        try (FeedAudience audience =
                        new FeedAudience(port, exchange.keys(), feedCase.channel(), feedCase.subscribers());
                Traders traders = feedCase.isLoaded() ? exchange.overBinary(LOAD_PAIRS) : null) {
            final SteadyLoad load = traders == null ? null : new SteadyLoad(traders, rate);
            final FeedSamples timed = audience.sample(probe, samples, maxNs);
            return new Updates(timed, load == null ? null : exchange.catchUp(load.stop()));
        }
    }

    private Sample singleOrders(final Traders trader, final long durationNs) throws InterruptedException {
        trader.closed(durationNs / 2);
        return exchange.catchUp(trader.closed(durationNs)).sample();
    }

    private void warmUp(final List<FeedCase> cases) throws IOException, InterruptedException {
        final List<FeedChannel> channels =
                cases.stream().map(FeedCase::channel).distinct().toList();
        exchange.warmUpChannels(channels, plan.connections(), plan.warmUpNs() / 2);
        try (Traders traders = exchange.overBinary(LOAD_PAIRS)) {
            System.out.println("  binary orders are " + (traders.areNumbered() ? "numbered" : "sent with request ids"));
            exchange.warmUp(traders, plan.warmUpNs() / 2);
        }
    }
}
