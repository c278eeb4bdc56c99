package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.LaunchedProcess;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.cluster.EchoRoundTrip;
import io.unidatum.exchange.drills.exchange.Await;
import io.unidatum.exchange.driver.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Measures the limits of market data: a cluster that only responds, and a server that only broadcasts. */
final class FeedLimits {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private FeedLimits() {}

    /** Returns the name of the limit for a number of subscribers: the round trip for one, else the broadcast. */
    static String nameFor(final int subscribers) {
        return subscribers == 1 ? "bare_round_trip" : broadcastName(subscribers);
    }

    static FeedFigures measure(final Settings settings, final FeedPlan plan) throws IOException, InterruptedException {
        final FeedFigures figures = new FeedFigures("bare");
        if (plan.audiences().contains(1)) {
            final Map<String, String> values = new HashMap<>(settings.asMap());
            values.put("WARMUP_S", seconds(plan.warmUpNs() / 2));
            values.put("DURATION_S", seconds(plan.ordersNs()));
            figures.putLatency(nameFor(1), EchoRoundTrip.measure(new Settings(values)));
        }
        if (plan.cases().isEmpty()) {
            return figures;
        }
        try (Cleanup cleanup = new Cleanup()) {
            final int port = startBroadcast(settings, cleanup);
            final FeedProbe probe = cleanup.add(new FeedProbe(port, AccountKeys.UNREGISTERED));
            for (final int subscribers : plan.audiences()) {
                try (FeedAudience audience =
                        new FeedAudience(port, AccountKeys.UNREGISTERED, FeedChannel.TRADES, subscribers)) {
                    figures.putLatency(
                            broadcastName(subscribers),
                            audience.sample(probe, plan.samples(), plan.maxNs()).fromTimestamp());
                }
            }
        }
        return figures;
    }

    private static String broadcastName(final int subscribers) {
        return "bare_broadcast_" + subscribers;
    }

    private static int startBroadcast(final Settings settings, final Cleanup cleanup) throws IOException {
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

    private static String seconds(final long ns) {
        return Long.toString(Math.max(1, TimeUnit.NANOSECONDS.toSeconds(ns)));
    }
}
