package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Flush;
import io.unidatum.exchange.benchmarks.Memory;
import io.unidatum.exchange.benchmarks.ProcessorTimes;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Starts one build and measures it in the durable mode. Runs once. */
final class Turn {
    /** The share of orders that the exchange did not accept, in the worst of the measured loads. */
    static final Figure NOT_ACCEPTED = new Figure("not_accepted_percent", "%");

    /** The suffix of the figures for the trades per accepted order. */
    static final String TRADES = "_trades";

    private static final String LOAD = "load";
    private static final int MAX_COMMIT_SAMPLES = 2_000;

    private final Map<Figure, Double> figures = new LinkedHashMap<>();
    private final Map<String, Long> pids = new HashMap<>();
    private final Settings settings;
    private final List<Stage> stages;
    private final long warmUpNs;
    private final long durationNs;
    private final long loadNs;
    private final int connections;
    private final int pairs;
    private final int tradesPerSecond;
    private DurableExchange exchange;

    Turn(final Settings settings) {
        this.settings = settings;
        stages = stages(settings);
        warmUpNs = TimeUnit.SECONDS.toNanos(settings.number("WARMUP_S", 60, 1));
        durationNs = TimeUnit.SECONDS.toNanos(settings.number("DURATION_S", 10, 1));
        loadNs = Limits.loadNs(settings);
        connections = HttpParts.connections(settings);
        pairs = settings.count("SESSIONS", 4, 1);
        tradesPerSecond = settings.count("TRADES", 50, 1);
    }

    /** Commit times are measured only if {@code PART} names them, because builds before 0.4.0 do not reveal them. */
    static List<Stage> stages(final Settings settings) {
        return settings.word("PART", "all").equals("all")
                ? List.of(Stage.REST64, Stage.LONE, Stage.IDLE, Stage.BINARY)
                : settings.parts(List.of(Stage.values()));
    }

    Map<Figure, Double> run(final Distribution build) throws IOException, InterruptedException, SQLException {
        try (Cleanup cleanup = new Cleanup()) {
            start(build, cleanup);
            final long elections = exchange.elections();
            if (stages.contains(Stage.REST64)) {
                rest();
            } else {
                warmUpOverBinary(warmUpNs);
            }
            if (stages.contains(Stage.LONE)) {
                loneOrders();
            }
            if (stages.contains(Stage.IDLE)) {
                IdleCost.measure(pids, durationNs / 3).addTo(figures);
            }
            if (stages.contains(Stage.BINARY)) {
                binary();
            }
            if (stages.contains(Stage.COMMIT)) {
                commitToSubscriber();
            }
            put("elections", exchange.elections() - elections, "elections");
        }
        return figures;
    }

    private void start(final Distribution build, final Cleanup cleanup) throws IOException {
        final Path folder = cleanup.folder(settings, "bench-path");
        put("flush_us", Flush.medianMicros(folder), "us");
        exchange = DurableExchange.start(build, folder, cleanup);
        put("start_s", exchange.startUpNs() / 1e9, "s");
        pids.putAll(exchange.pids());
        put("memory_mib", Memory.mebibytes(pids.values()), "MiB");
        pids.put(LOAD, ProcessHandle.current().pid());
    }

    private void rest() throws IOException, InterruptedException, SQLException {
        try (Traders traders = exchange.overRest(connections)) {
            throughput("cold", exchange.catchUp(traders.closed(loadNs)));
        }
        warmUpOverBinary(warmUpNs / 10);
        try (Traders traders = exchange.overRest(connections)) {
            exchange.warmUp(traders, warmUpNs - loadNs);
            fullLoad("rest64", traders);
        }
    }

    /** Batches warm up the nodes and the journal's readers much sooner than single orders do. */
    private void warmUpOverBinary(final long forNs) throws IOException, InterruptedException {
        try (Traders traders = exchange.overBinary(pairs)) {
            exchange.warmUp(traders, forNs);
        }
    }

    private void binary() throws IOException, InterruptedException, SQLException {
        try (Traders traders = exchange.overBinary(pairs)) {
            exchange.catchUp(traders.closed(durationNs / 10));
            fullLoad("binary", traders);
        }
    }

    private void loneOrders() throws IOException, InterruptedException {
        try (Traders trader = exchange.overRest(1)) {
            latency("lone", trader.closed(durationNs / 2));
        }
        final long pauseNs = TimeUnit.SECONDS.toNanos(1) / tradesPerSecond;
        try (FeedProbe probe = new FeedProbe(exchange.running().ports().rest(0), exchange.keys());
                FeedAudience audience = new FeedAudience(
                        exchange.running().ports().webSocket(0), exchange.keys(), FeedChannel.TRADES, 1)) {
            latency(
                    "trade",
                    audience.measure(probe, pauseNs, Long.MAX_VALUE, durationNs / 2)
                            .fromTimestamp());
        }
    }

    /** This is the feed benchmark's case {@code trades_1_light}, from the commit. */
    private void commitToSubscriber() throws IOException, InterruptedException {
        exchange.warmUpChannels(List.of(FeedChannel.TRADES), connections, warmUpNs / 3);
        try (CommitTimes commits = new CommitTimes(exchange.running());
                FeedProbe probe = new FeedProbe(exchange.running().ports().rest(0), exchange.keys());
                FeedAudience audience = new FeedAudience(
                        exchange.running().ports().webSocket(0), exchange.keys(), FeedChannel.TRADES, 1)) {
            commits.reset();
            latency("commit", commits.join(audience.sample(probe, MAX_COMMIT_SAMPLES, durationNs)));
        }
    }

    /** The costs include catching up, so that they cover all the work that the orders cause. */
    private void fullLoad(final String name, final Traders traders)
            throws IOException, InterruptedException, SQLException {
        final long tradesBefore = trades();
        final StoredBytes storedBefore = StoredBytes.read(exchange.running());
        final ProcessorTimes timesBefore = ProcessorTimes.read(pids);
        final KernelCounters countsBefore = KernelCounters.read();
        final Throughput result = exchange.catchUp(traders.closed(loadNs));
        final KernelCounters counts = KernelCounters.read().since(countsBefore);
        final ProcessorTimes times = ProcessorTimes.read(pids);
        final StoredBytes stored = StoredBytes.read(exchange.running()).since(storedBefore);

        throughput(name, result);
        final long orders = result.sample().accepted();
        processorTimes(name, timesBefore, times, orders);
        put(name + "_switches", (double) counts.switches() / orders, "1/order");
        put(name + "_datagrams", (double) counts.datagrams() / orders, "1/order");
        put(name + "_postgres_bytes", (double) stored.postgres() / orders, "B/order");
        put(name + "_wal_bytes", (double) stored.wal() / orders, "B/order");
        put(name + "_node_bytes", (double) stored.node() / orders, "B/order");
        put(name + TRADES, (double) (trades() - tradesBefore) / orders, "1/order");
    }

    private long trades() {
        return exchange.running().nodeHealth(0).required("trades").asLong();
    }

    private void processorTimes(
            final String name, final ProcessorTimes before, final ProcessorTimes after, final long orders) {
        put(name + "_cpu_us", after.printPerOrder(before, orders) - after.perOrder(before, orders, LOAD), "us");
        for (final String process : pids.keySet()) {
            final Figure figure = new Figure(name + "_cpu_" + group(process) + "_us", "us");
            figures.merge(figure, after.perOrder(before, orders, process), Double::sum);
        }
    }

    private static String group(final String process) {
        return switch (process) {
            case "gateway", "postgres", "ledger", LOAD -> process;
            case "market-data" -> "market_data";
            default -> RunningExchange.NODES.contains(process) ? "nodes" : "other";
        };
    }

    private void throughput(final String name, final Throughput result) {
        System.out.printf(
                Locale.ROOT,
                "  %-7s %,.0f orders a second; %,.0f without the %,.0f ms of catching up%n",
                name,
                result.perSecond(),
                result.acknowledgedPerSecond(),
                result.catchUpMillis());
        put(name + "_per_second", result.perSecond(), "orders/s");
        put(name + "_acknowledged_per_second", result.acknowledgedPerSecond(), "orders/s");
        put(name + "_catch_up_ms", result.catchUpMillis(), "ms");
        latency(name, result.sample());
    }

    private void latency(final String name, final Sample sample) {
        if (sample.accepted() == 0) {
            throw new IllegalStateException(name + ": nothing succeeded");
        }
        System.out.printf(
                Locale.ROOT,
                "  %-7s p50 %,.0f us, p99 %,.0f us; %,d of %,d succeeded%n",
                name,
                sample.micros(50),
                sample.micros(99),
                sample.accepted(),
                sample.requests());
        figures.merge(NOT_ACCEPTED, 100 - 100.0 * sample.accepted() / sample.requests(), Math::max);
        put(name + "_p50_us", sample.micros(50), "us");
        put(name + "_p99_us", sample.micros(99), "us");
    }

    private void put(final String name, final double value, final String unit) {
        figures.put(new Figure(name, unit), value);
    }

    /** The measurements among which {@code PART} chooses. */
    enum Stage {
        REST64,
        LONE,
        IDLE,
        BINARY,
        COMMIT
    }
}
