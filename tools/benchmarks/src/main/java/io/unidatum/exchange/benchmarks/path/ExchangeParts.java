package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.benchmarks.Means;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The benchmark parts that need the whole exchange and cannot run against the bare handler. */
final class ExchangeParts {
    private static final long FIRST_ACCOUNT = 1_051;
    private static final int BATCHES_IN_FLIGHT = 12;
    private static final int FIX_PAIRS = 32;

    private final RunningExchange exchange;
    private final AccountKeys keys;
    private final Settings settings;
    private final Means means;
    private final long durationNs;
    private final long loadNs;
    private final SpotOrders spotOrders;

    ExchangeParts(final RunningExchange exchange, final AccountKeys keys, final Settings settings, final Means means) {
        this.exchange = exchange;
        this.keys = keys;
        this.settings = settings;
        this.means = means;
        durationNs = HttpParts.durationNs(settings);
        loadNs = Limits.loadNs(settings);
        spotOrders = new SpotOrders(keys.of(FIRST_ACCOUNT), keys.of(FIRST_ACCOUNT + 1));
    }

    /** Warms up the separate code path of the Binance-compatible API. */
    void warmUp(final List<PathPart> parts) throws IOException, InterruptedException {
        if (parts.contains(PathPart.SPOT_OPEN)) {
            spot(HttpParts.warmUpNs(settings));
        }
    }

    Sample run(final PathPart part) throws IOException, InterruptedException {
        return switch (part) {
            case IDLE -> idle();
            case BINARY_PAUSE -> binaryPause();
            case BINARY -> binary();
            case BATCH20 -> batches();
            case FIX -> fix(1, false);
            case FIX32 -> fix(FIX_PAIRS, false);
            case FIX_OPEN -> fix(FIX_PAIRS, true);
            case SPOT_OPEN -> spot(durationNs);
            case TRADES1 -> trades(part, 1);
            case TRADES100 -> trades(part, 100);
            case TRADES1000 -> trades(part, 1_000);
            default -> throw new IllegalArgumentException(part + " is not an exchange-only part");
        };
    }

    private Sample idle() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(durationNs);
        return new Sample();
    }

    private Sample binaryPause() throws InterruptedException {
        try (BinaryLoad load = new BinaryLoad(exchange.ports().binary(0), keys.of(FIRST_ACCOUNT))) {
            return Load.paused(
                    load.lines(1, 1).get(0), HttpParts.PAUSE_MS, settings.count("PAUSES", HttpParts.PAUSES, 1));
        }
    }

    private Sample binary() throws InterruptedException {
        try (BinaryLoad load = new BinaryLoad(exchange.ports().binary(0), keys.of(FIRST_ACCOUNT))) {
            return Load.start(load.lines(1, 1), durationNs).await();
        }
    }

    private Sample batches() throws InterruptedException {
        final List<BinaryLoad> sessions = new ArrayList<>();
        try {
            final List<Load.Line> lines = new ArrayList<>();
            for (int i = 0; i < settings.count("SESSIONS", 4, 1); i++) {
                sessions.add(new BinaryLoad(exchange.ports().binary(0), keys.of(FIRST_ACCOUNT + i)));
                lines.addAll(sessions.get(i).lines(BATCHES_IN_FLIGHT, MakerOrders.BATCH));
            }
            final Load load = Load.start(lines, loadNs);
            final Lags lags = new Lags(exchange);
            lags.watch(loadNs);
            final Sample sample = load.await();
            lags.catchUp(PathPart.BATCH20.figure(), means);
            return sample;
        } finally {
            sessions.forEach(BinaryLoad::close);
        }
    }

    private Sample fix(final int pairs, final boolean isOpen) throws IOException, InterruptedException {
        final List<FixPair> lines = new ArrayList<>();
        try {
            for (int i = 0; i < pairs; i++) {
                final long account = AccountKeys.FIRST_ACCOUNT + 2 * i;
                lines.add(new FixPair(exchange.ports().fix(0), keys.of(account), keys.of(account + 1)));
            }
            return isOpen
                    ? Load.open(lines, HttpParts.intervalNs(settings), durationNs)
                    : Load.start(lines, pairs == 1 ? durationNs : loadNs).await();
        } finally {
            lines.forEach(FixPair::close);
        }
    }

    private Sample spot(final long forNs) throws IOException, InterruptedException {
        try (HttpLoad load = new HttpLoad(
                exchange.ports().rest(0), HttpParts.connections(settings), connection -> spotOrders::nextRequest)) {
            return load.open(HttpParts.intervalNs(settings), forNs);
        }
    }

    private Sample trades(final PathPart part, final int subscribers) throws IOException, InterruptedException {
        final long pauseNs = TimeUnit.SECONDS.toNanos(1) / settings.number("TRADES", 10, 1);
        try (FeedProbe probe = new FeedProbe(exchange.ports().rest(0), keys);
                FeedAudience audience =
                        new FeedAudience(exchange.ports().webSocket(0), keys, FeedChannel.TRADES, subscribers)) {
            final long startNs = System.nanoTime();
            final FeedSamples samples = audience.measure(probe, pauseNs, Long.MAX_VALUE, durationNs);
            means.add(part.figure() + "_response_p50_us", samples.responses().micros(50), "us");
            means.add(
                    part.figure() + "_after_order_p50_us", samples.fromSending().micros(50), "us");
            final Sample delivered = samples.fromTimestamp();
            delivered.duration(System.nanoTime() - startNs);
            return delivered;
        }
    }
}
