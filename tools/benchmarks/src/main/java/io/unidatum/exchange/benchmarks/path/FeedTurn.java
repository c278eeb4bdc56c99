package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.LaunchedProcess;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Schedule;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.cluster.EchoRoundTrip;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.drills.exchange.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** One turn of the feed benchmark: either one build's channels, or the bare parts that limit them. Runs once. */
final class FeedTurn {
    private static final int LOAD_PAIRS = 4;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    /** The subscribers do not answer pings, so a gateway closes their sockets after a minute. */
    private static final long MAX_DURATION_S = 30;

    private final Map<Figure, Double> figures = new LinkedHashMap<>();
    private final Settings settings;
    private final List<FeedChannel> channels;
    private final List<Integer> audiences;
    private final long warmUpNs;
    private final long durationNs;
    private final long leadInNs;

    FeedTurn(final Settings settings) {
        this.settings = settings;
        channels = settings.parts(List.of(FeedChannel.values()));
        audiences = List.of(1, settings.count("SUBSCRIBERS", 1_000, 2));
        warmUpNs = TimeUnit.SECONDS.toNanos(settings.number("WARMUP_S", 40, 1));
        final long seconds = settings.number("DURATION_S", 15, 1);
        if (seconds > MAX_DURATION_S) {
            throw new IllegalArgumentException("DURATION_S=" + seconds + " must be at most " + MAX_DURATION_S);
        }
        durationNs = TimeUnit.SECONDS.toNanos(seconds);
        leadInNs = durationNs / 3;
    }

    /** Measures each channel for each number of subscribers, alone and then beside half of the sustainable load. */
    Map<Figure, Double> measure(final Distribution build) throws IOException, InterruptedException {
        try (Cleanup cleanup = new Cleanup()) {
            final DurableExchange exchange =
                    DurableExchange.start(build, cleanup.folder(settings, "bench-feed"), cleanup);
            exchange.raiseCapacity();
            try (Traders traders = exchange.overRest(HttpParts.connections(settings))) {
                exchange.warmUp(traders, warmUpNs / 2);
            }
            final double sustainable;
            try (Traders traders = exchange.overBinary(LOAD_PAIRS)) {
                exchange.warmUp(traders, warmUpNs / 2);
                sustainable = exchange.catchUp(traders.closed(leadInNs)).perSecond();
            }
            figures.put(new Figure("sustainable_per_second", "orders/s"), sustainable);
            final FeedProbe probe =
                    cleanup.add(new FeedProbe(exchange.running().ports().rest(0)));
            for (final double rate : new double[] {0, sustainable / 2}) {
                for (final FeedChannel channel : channels) {
                    for (final int subscribers : audiences) {
                        measure(exchange, probe, channel, channel.subscribers(subscribers), rate);
                    }
                }
            }
        }
        return figures;
    }

    /** Measures the round trip of a cluster that only responds, and a server that only broadcasts. */
    Map<Figure, Double> measureLimits() throws IOException, InterruptedException {
        put("bare_round_trip", EchoRoundTrip.measure(settings));
        try (Cleanup cleanup = new Cleanup()) {
            final int port = startBroadcast(cleanup);
            final FeedProbe probe = cleanup.add(new FeedProbe(port));
            for (final int subscribers : audiences) {
                try (FeedAudience audience = new FeedAudience(port, FeedChannel.TRADES, subscribers)) {
                    audience.measure(probe, leadInNs);
                    put("bare_broadcast_" + subscribers, audience.measure(probe, durationNs));
                }
            }
        }
        return figures;
    }

    private void measure(
            final DurableExchange exchange,
            final FeedProbe probe,
            final FeedChannel channel,
            final int subscribers,
            final double rate)
            throws IOException, InterruptedException {
        final int port = exchange.running().ports().webSocket(0);
        try (FeedAudience audience = new FeedAudience(port, channel, subscribers);
                Traders traders = exchange.overBinary(LOAD_PAIRS)) {
            final FutureTask<Sample> load = new FutureTask<>(() -> rate == 0
                    ? new Sample()
                    : traders.open(Schedule.even(traders.intervalNs(rate), leadInNs + durationNs)));
            final Thread generator = new Thread(load, "load-generator");
            generator.setDaemon(true);
            generator.start();
            audience.measure(probe, leadInNs);
            final String name = channel.label() + "_" + subscribers + (rate == 0 ? "_light" : "_half");
            put(name, audience.measure(probe, durationNs));
            final Sample orders = load.get();
            if (rate != 0) {
                // The exchange may not keep up with the offered load while it also serves the subscribers.
                figures.put(new Figure(name + "_load_per_second", "orders/s"), orders.acceptedPerSecond());
                exchange.catchUp(orders);
            }
        } catch (final ExecutionException failure) {
            throw new IllegalStateException("the load failed", failure.getCause());
        }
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

    private void put(final String name, final Sample sample) {
        System.out.printf(
                Locale.ROOT,
                "  %-20s p50 %,7.0f us, p99 %,7.0f us, %,d samples%n",
                name,
                sample.micros(50),
                sample.micros(99),
                sample.accepted());
        figures.put(new Figure(name + "_p50_us", "us"), sample.micros(50));
        figures.put(new Figure(name + "_p99_us", "us"), sample.micros(99));
        figures.put(new Figure(name + "_samples", "samples"), (double) sample.accepted());
    }
}
