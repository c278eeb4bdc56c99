package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.LaunchedProcess;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.cluster.EchoRoundTrip;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** One turn of the feed benchmark: either one build, or the bare parts that limit it. Runs once. */
final class FeedTurn {
    private static final int LOAD_PAIRS = 4;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
    private static final long MEAN_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(2);

    /** The time for each measurement of orders, and for the bare round trip. */
    private static final long ORDERS_NS = TimeUnit.SECONDS.toNanos(6);

    /** Settlement's last transfers are confirmed within this time after a load. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(3);

    /** This includes one of the turns that reconciliation takes every 15 s. */
    private static final long IDLE_NS = TimeUnit.SECONDS.toNanos(15);

    /** Each case begins with this fraction of its samples and time, which is not counted. */
    private static final int LEAD_IN_DIVISOR = 10;

    private final Map<Figure, Double> figures = new LinkedHashMap<>();
    private final Settings settings;
    private final FeedPlan plan;
    private DurableExchange exchange;

    FeedTurn(final Settings settings) {
        this.settings = settings;
        plan = FeedPlan.of(settings);
    }

    /** Measures the round trip of a cluster that only responds, and a server that only broadcasts. */
    Map<Figure, Double> measureLimits() throws IOException, InterruptedException {
        if (plan.audiences().contains(1)) {
            final Map<String, String> values = new HashMap<>(settings.asMap());
            values.put("WARMUP_S", seconds(plan.warmUpNs() / 2));
            values.put("DURATION_S", seconds(ordersNs()));
            put("bare_round_trip", EchoRoundTrip.measure(new Settings(values)));
        }
        if (plan.cases().isEmpty()) {
            return figures;
        }
        try (Cleanup cleanup = new Cleanup()) {
            final int port = startBroadcast(cleanup);
            final FeedProbe probe = cleanup.add(new FeedProbe(port));
            for (final int subscribers : plan.audiences()) {
                try (FeedAudience audience = new FeedAudience(port, FeedChannel.TRADES, subscribers)) {
                    put("bare_broadcast_" + subscribers, sample(audience, probe).fromTimestamp());
                }
            }
        }
        return figures;
    }

    /**
     * Measures a build.
     *
     * @param limits the result of {@link #measureLimits}, with which the times from the commit are compared. It is
     *     null for an earlier build, which may not reveal those times.
     */
    Map<Figure, Double> measure(final Distribution build, final Map<Figure, Double> limits)
            throws IOException, InterruptedException {
        try (Cleanup cleanup = new Cleanup()) {
            exchange = DurableExchange.start(build, cleanup.folder(settings, "bench-feed"), cleanup);
            exchange.raiseCapacity();
            final List<FeedCase> cases = plan.cases().stream()
                    .filter(one -> limits != null || one.channel().isInEarlierBuilds())
                    .toList();
            warmUp(cases);
            final double sustainable = throughput();
            if (plan.hasOrders()) {
                singleOrders();
            }
            if (plan.hasIdle()) {
                TimeUnit.NANOSECONDS.sleep(Math.min(SETTLE_NS, plan.maxNs()));
                IdleCost.measure(exchange.running().processes().all(), Math.min(IDLE_NS, plan.maxNs()))
                        .addTo(figures);
            }
            if (!cases.isEmpty()) {
                final CommitTimes commits = limits == null ? null : cleanup.add(new CommitTimes(exchange.running()));
                final FeedProbe probe =
                        cleanup.add(new FeedProbe(exchange.running().ports().rest(0)));
                for (final FeedCase feedCase : cases) {
                    measure(feedCase, probe, commits, sustainable / 2);
                    if (limits != null) {
                        compare(feedCase, limits);
                    }
                }
            }
        }
        return figures;
    }

    /** One subscriber of each channel watches the load, so that the code of the channels is compiled as well. */
    private void warmUp(final List<FeedCase> cases) throws IOException, InterruptedException {
        try (Traders traders = exchange.overRest(HttpParts.connections(settings));
                Poller subscribers = new Poller()) {
            for (final FeedChannel channel :
                    cases.stream().map(FeedCase::channel).distinct().toList()) {
                final String subscription = channel.subscription(RestOrders.SYMBOL, RestOrders.FIRST_ACCOUNT);
                new Subscriber(subscribers, exchange.running().ports().webSocket(0), subscription, message -> {});
            }
            subscribers.start();
            exchange.warmUp(traders, plan.warmUpNs() / 2);
        }
    }

    /** Returns the orders a second that the binary port takes and the ledger keeps up with. */
    private double throughput() throws IOException, InterruptedException {
        try (Traders traders = exchange.overBinary(LOAD_PAIRS)) {
            exchange.warmUp(traders, plan.warmUpNs() / 2);
            final Throughput result = exchange.catchUp(traders.closed(ordersNs()));
            System.out.printf(
                    Locale.ROOT,
                    "  %-28s %,.0f orders a second; %,.0f with catching up; %,d of %,d accepted; %s%n",
                    "binary",
                    result.acknowledgedPerSecond(),
                    result.perSecond(),
                    result.sample().accepted(),
                    result.sample().requests(),
                    traders.areNumbered() ? "numbered" : "with request ids");
            figures.put(new Figure("binary_acknowledged_per_second", "orders/s"), result.acknowledgedPerSecond());
            figures.put(new Figure("sustainable_per_second", "orders/s"), result.perSecond());
            return result.perSecond();
        }
    }

    private void singleOrders() throws IOException, InterruptedException {
        try (Traders trader = exchange.overRest(1)) {
            singleOrders("rest_order", trader);
        }
        try (Traders trader =
                Traders.overBinarySingly(exchange.running().ports().binary(0))) {
            singleOrders("binary_order", trader);
        }
    }

    private void singleOrders(final String name, final Traders trader) throws InterruptedException {
        trader.closed(ordersNs() / 2);
        put(name, exchange.catchUp(trader.closed(ordersNs())).sample());
    }

    private void measure(final FeedCase feedCase, final FeedProbe probe, final CommitTimes commits, final double rate)
            throws IOException, InterruptedException {
        final int port = exchange.running().ports().webSocket(0);
        try (FeedAudience audience = new FeedAudience(port, feedCase.channel(), feedCase.subscribers());
                Traders traders = feedCase.isLoaded() ? exchange.overBinary(LOAD_PAIRS) : null) {
            if (commits != null) {
                commits.reset();
            }
            final SteadyLoad load = traders == null ? null : new SteadyLoad(traders, rate);
            final FeedSamples samples = sample(audience, probe);
            if (load != null) {
                // The exchange may not keep up with the offered load while it also serves the subscribers.
                final double carried = exchange.catchUp(load.stop()).acknowledgedPerSecond();
                figures.put(new Figure(feedCase.name() + "_load_per_second", "orders/s"), carried);
            }
            put(feedCase.name(), samples.fromTimestamp());
            if (commits != null) {
                put(feedCase.name() + "_commit", commits.join(samples));
            }
        }
    }

    /** One subscriber's limit is the bare round trip, and a crowd's is the bare broadcast. */
    private void compare(final FeedCase feedCase, final Map<Figure, Double> limits) {
        final int subscribers = feedCase.subscribers();
        final double limit = limits.get(median(subscribers == 1 ? "bare_round_trip" : "bare_broadcast_" + subscribers));
        final String name = feedCase.name() + "_commit";
        figures.put(new Figure(name + "_to_limit", "x"), figures.get(median(name)) / limit);
    }

    private FeedSamples sample(final FeedAudience audience, final FeedProbe probe) throws InterruptedException {
        audience.measure(probe, 0, plan.samples() / LEAD_IN_DIVISOR, plan.maxNs() / LEAD_IN_DIVISOR);
        return audience.measure(probe, MEAN_PAUSE_NS, plan.samples(), plan.maxNs());
    }

    private int startBroadcast(final Cleanup cleanup) throws IOException {
        final int port = FreePorts.contiguous(1);
        final Path output = cleanup.folder(settings, "bench-broadcast").resolve("output.txt");
        final LaunchedProcess server = cleanup.add(new LaunchedProcess(
                "gateway", BareBroadcast.class, Map.of(BareBroadcast.PORT, Integer.toString(port)), output));
        Await.until("the bare broadcast listens", START_TIMEOUT, () -> {
            server.check();
            return Files.readString(output).contains(BareBroadcast.READY);
        });
        return port;
    }

    private long ordersNs() {
        return Math.min(ORDERS_NS, plan.maxNs());
    }

    private void put(final String name, final Sample sample) {
        if (sample.accepted() == 0) {
            throw new IllegalStateException(name + " has no samples");
        }
        System.out.printf(
                Locale.ROOT,
                "  %-28s p50 %,7.0f us, p99 %,7.0f us, %,d samples%n",
                name,
                sample.micros(50),
                sample.micros(99),
                sample.accepted());
        figures.put(median(name), sample.micros(50));
        figures.put(new Figure(name + "_p99_us", "us"), sample.micros(99));
        figures.put(new Figure(name + "_samples", "samples"), (double) sample.accepted());
    }

    private static Figure median(final String name) {
        return new Figure(name + "_p50_us", "us");
    }

    private static String seconds(final long ns) {
        return Long.toString(Math.max(1, TimeUnit.NANOSECONDS.toSeconds(ns)));
    }
}
