package io.unidatum.exchange.benchmarks.curve;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Schedule;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.path.DurableExchange;
import io.unidatum.exchange.benchmarks.path.Throughput;
import io.unidatum.exchange.benchmarks.path.Traders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Entry point of the {@code curve} benchmark. For each protocol, a closed loop finds the sustainable load, and an open
 * loop then offers fractions and multiples of it.
 */
public final class CurveProgram {
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Sending less often leaves more of the shared cores to the exchange, and is negligible in overload's latency. */
    private static final long OVERLOAD_TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_REHEARSALS = 3;

    /** A gateway forgets an overload after this long without orders. */
    private static final long RECOVERY_MS = 2_000;

    private final Settings settings = Settings.ofEnvironment();
    /** REST is last because it takes longest to warm up, and the protocols share most of an order's path. */
    private final List<Protocol> protocols = settings.parts(List.of(Protocol.BINARY, Protocol.REST));

    private final List<Integer> loads = loads(settings);
    private final long warmUpNs = TimeUnit.SECONDS.toNanos(settings.number("WARMUP_S", 66, 0));
    private final long durationNs = TimeUnit.SECONDS.toNanos(settings.number("DURATION_S", 4, 1));
    private final long onsetNs = TimeUnit.SECONDS.toNanos(settings.number("ONSET_S", 5, 0));
    private final int restTurns = settings.count("TURNS", 5, 1);
    private final long givenRate = settings.number("RATE", 0, 1);

    private CurveProgram() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Machine.print();
        new CurveProgram().run();
    }

    /** Returns the percentages in {@code LOADS}, in ascending order. */
    static List<Integer> loads(final Settings settings) {
        final List<String> words = settings.words("LOADS", "10,25,50,75,90,110,150,200");
        if (words.isEmpty() || !words.stream().allMatch(word -> word.matches("[1-9][0-9]{0,2}"))) {
            throw new IllegalArgumentException("LOADS must be percentages from 1 to 999, separated by commas");
        }
        return words.stream().map(Integer::valueOf).distinct().sorted().toList();
    }

    private void run() throws IOException, InterruptedException {
        final Path svg = Path.of(settings.word("SVG", "target/latency-curve.svg"));
        Files.createDirectories(svg.toAbsolutePath().getParent());
        final Map<Protocol, List<CurvePoint>> curves = new EnumMap<>(Protocol.class);
        try (Cleanup cleanup = new Cleanup()) {
            final DurableExchange exchange =
                    DurableExchange.start(Distribution.own(), cleanup.folder(settings, "bench-curve"), cleanup);
            exchange.raiseCapacity();
            for (final Protocol protocol : protocols) {
                try (Traders traders = protocol.saturating(exchange)) {
                    exchange.warmUp(traders, halfWarmUpNs(protocol));
                }
                rehearseOverload(exchange, protocol);
            }
            for (final Protocol protocol : protocols) {
                System.out.println(protocol.title());
                curves.put(protocol, curve(exchange, protocol));
            }
        }
        Files.writeString(svg, Chart.draw(curves));
        System.out.println("The chart is in " + svg);
    }

    /** Half of a protocol's warm-up precedes all measurements, and half precedes its own. */
    private long halfWarmUpNs(final Protocol protocol) {
        return (protocol == Protocol.REST ? warmUpNs : warmUpNs / 3) / 2;
    }

    /** The first refusals make the JVM recompile the request path, which belongs to the warm-up. */
    private void rehearseOverload(final DurableExchange exchange, final Protocol protocol)
            throws IOException, InterruptedException {
        try (Traders traders = protocol.crowd(exchange, settings)) {
            long refusals = 0;
            for (int i = 0; i < MAX_REHEARSALS && refusals == 0; i++) {
                refusals = exchange.catchUp(traders.closed(onsetNs)).sample().refusals();
            }
        }
        Thread.sleep(RECOVERY_MS);
    }

    private List<CurvePoint> curve(final DurableExchange exchange, final Protocol protocol)
            throws IOException, InterruptedException {
        try (Traders traders = protocol.saturating(exchange)) {
            exchange.warmUp(traders, halfWarmUpNs(protocol));
        }
        System.out.println(CurvePoint.HEADING);
        final List<CurvePoint> steps = new ArrayList<>();
        final ClosedLoopRates capacity;
        if (loads.contains(OverloadVerdict.PERCENT)) {
            final OverloadVerdict verdict = overload(exchange, protocol);
            verdict.print(protocol.figure());
            steps.add(verdict.medianTurn());
            capacity = verdict.medianTurn().capacity();
        } else {
            capacity = capacity(exchange, protocol);
        }
        try (Traders traders = crowd(exchange, protocol)) {
            for (final int percent : loads) {
                if (percent != OverloadVerdict.PERCENT) {
                    steps.add(step(exchange, protocol, traders, capacity, percent));
                }
            }
        }
        steps.sort(Comparator.comparingInt(CurvePoint::percent));
        Figures.print(protocol.figure() + "sustainable_per_second", capacity.sustainable(), "orders/s");
        steps.forEach(step -> step.printFigures(protocol.figure()));
        return steps;
    }

    /**
     * Alternates between finding the sustainable load and offering twice as much. REST takes several turns: its
     * refusals are costly, so a change in the machine's speed between the two has a large effect.
     */
    private OverloadVerdict overload(final DurableExchange exchange, final Protocol protocol)
            throws IOException, InterruptedException {
        final int count = protocol == Protocol.REST ? restTurns : 1;
        final List<CurvePoint> turns = new ArrayList<>();
        for (int turn = 0; turn < count; turn++) {
            final ClosedLoopRates capacity = capacity(exchange, protocol);
            try (Traders traders = crowd(exchange, protocol)) {
                turns.add(step(exchange, protocol, traders, capacity, OverloadVerdict.PERCENT));
            }
        }
        return new OverloadVerdict(turns);
    }

    private ClosedLoopRates capacity(final DurableExchange exchange, final Protocol protocol)
            throws IOException, InterruptedException {
        if (givenRate > 0) {
            return new ClosedLoopRates(givenRate, givenRate);
        }
        try (Traders traders = protocol.saturating(exchange)) {
            exchange.catchUp(traders.closed(0));
            final Throughput result = exchange.catchUp(traders.closed(timedNs(OverloadVerdict.PERCENT)));
            if (result.sample().accepted() == 0) {
                throw new IllegalStateException("the exchange accepted no order");
            }
            System.out.printf(
                    Locale.ROOT,
                    "  sustains %,.0f orders a second; %,.0f without the %,.0f ms of catching up%n",
                    result.perSecond(),
                    result.acknowledgedPerSecond(),
                    result.catchUpMillis());
            return new ClosedLoopRates(result.perSecond(), result.acknowledgedPerSecond());
        }
    }

    private Traders crowd(final DurableExchange exchange, final Protocol protocol)
            throws IOException, InterruptedException {
        final Traders traders = protocol.crowd(exchange, settings);
        // A connection's first request costs more than later ones.
        exchange.catchUp(traders.closed(0));
        return traders;
    }

    private CurvePoint step(
            final DurableExchange exchange,
            final Protocol protocol,
            final Traders traders,
            final ClosedLoopRates capacity,
            final int percent)
            throws InterruptedException {
        // A collection during the step would count as the exchange's latency.
        System.gc();
        final Schedule schedule = schedule(protocol, percent, traders.intervalNs(capacity.offered(percent)));
        traders.readEvery(percent > 100 ? OVERLOAD_TICK_NS / 2 : 0);
        final long elections = exchange.elections();
        final Throughput result = exchange.catchUp(traders.open(schedule));
        final CurvePoint step = new CurvePoint(percent, capacity, result, exchange.elections() - elections);
        System.out.println(step.row());
        if (result.sample().refusals() > 0) {
            Thread.sleep(Math.max(0, RECOVERY_MS - (long) result.catchUpMillis()));
        }
        return step;
    }

    private Schedule schedule(final Protocol protocol, final int percent, final long intervalNs) {
        final long leadInNs = leadInNs(protocol, percent);
        final long tickNs = percent > 100 ? OVERLOAD_TICK_NS : TICK_NS;
        return new Schedule(intervalNs, leadInNs + timedNs(percent), tickNs, leadInNs, MAX_DELAY_NS);
    }

    /** Overload of REST is timed after its onset, because the gateway first queues it like a burst. */
    private long leadInNs(final Protocol protocol, final int percent) {
        return percent > 100 && protocol == Protocol.REST ? lengthFactor(percent) * onsetNs : durationNs / 8;
    }

    private long timedNs(final int percent) {
        return lengthFactor(percent) * durationNs;
    }

    private static int lengthFactor(final int percent) {
        return percent >= OverloadVerdict.PERCENT ? 2 : 1;
    }
}
