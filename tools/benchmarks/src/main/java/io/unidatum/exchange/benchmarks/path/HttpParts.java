package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Settings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The HTTP parts of the benchmark, which run against both the exchange and the bare handler. */
final class HttpParts implements AutoCloseable {
    static final int PAUSES = 8;
    static final long PAUSE_MS = 1_000;
    private static final long SLICE_NS = TimeUnit.SECONDS.toNanos(10);

    private final Settings settings;
    private final int connections;
    private final long durationNs;
    private final HttpLoad load;

    HttpParts(final int port, final AccountKeys keys, final Settings settings) throws IOException {
        this.settings = settings;
        connections = connections(settings);
        durationNs = durationNs(settings);
        load = new HttpLoad(port, connections, connection -> RestOrder.backAndForth(keys, connection));
    }

    static long durationNs(final Settings settings) {
        return TimeUnit.SECONDS.toNanos(settings.number("DURATION_S", 4, 1));
    }

    static long warmUpNs(final Settings settings) {
        return TimeUnit.SECONDS.toNanos(settings.number("WARMUP_S", 4, 0));
    }

    static int connections(final Settings settings) {
        return settings.count("CONNECTIONS", 64, 1);
    }

    /** Returns the interval between orders in the fixed-rate parts. */
    static long intervalNs(final Settings settings) {
        return TimeUnit.SECONDS.toNanos(1) / settings.number("RATE", 500, 1);
    }

    /** Warms up the server and returns the orders per second of each full 10 s slice, including the cold start. */
    List<Double> warmUp() throws InterruptedException {
        final List<Double> rates = new ArrayList<>();
        final long warmUpNs = warmUpNs(settings);
        while (rates.size() < warmUpNs / SLICE_NS) {
            rates.add(load.closed(connections, SLICE_NS).perSecond());
        }
        if (warmUpNs % SLICE_NS > 0) {
            load.closed(connections, warmUpNs % SLICE_NS);
        }
        return rates;
    }

    Sample run(final PathPart part) throws IOException, InterruptedException {
        return switch (part) {
            case REST_PAUSE -> load.paused(PAUSE_MS, settings.count("PAUSES", PAUSES, 1));
            case REST -> load.closed(1, durationNs);
            case REST64 -> load.closed(connections, Limits.loadNs(settings));
            case REST_OPEN -> load.open(intervalNs(settings), durationNs);
            default -> throw new IllegalArgumentException(part + " is not over HTTP");
        };
    }

    @Override
    public void close() throws IOException {
        load.close();
    }
}
