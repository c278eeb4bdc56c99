package io.unidatum.exchange.benchmarks.curve;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Schedule;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.path.DurableExchange;
import io.unidatum.exchange.benchmarks.path.Throughput;
import io.unidatum.exchange.benchmarks.path.Traders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A running build, and the single measurements that the curve benchmark takes of it. */
final class CurveExchange {
    private static final int MAX_REHEARSALS = 3;

    /** A gateway forgets an overload after this long without orders. */
    private static final long RECOVERY_MS = 2_000;

    private final Settings settings;
    private final CurvePlan plan;
    private final DurableExchange exchange;

    /** Starts the build and gives it the first half of its warm-up. {@code cleanup} stops it. */
    CurveExchange(final Distribution build, final Settings settings, final CurvePlan plan, final Cleanup cleanup)
            throws IOException, InterruptedException {
        this.settings = settings;
        this.plan = plan;
        exchange = DurableExchange.start(build, cleanup.folder(settings, "bench-curve"), cleanup);
        for (final Protocol protocol : plan.protocols()) {
            warmUp(protocol);
            rehearseOverload(protocol);
        }
    }

    /** Completes a protocol's warm-up, and prints the heading of its steps. */
    void begin(final Protocol protocol) throws IOException, InterruptedException {
        System.out.println(protocol.title());
        warmUp(protocol);
        System.out.println(CurvePoint.HEADING);
    }

    /**
     * Alternates between finding the sustainable load and offering twice as much. REST takes several turns: its
     * refusals are costly, so a change in the machine's speed between the two has a large effect.
     */
    OverloadVerdict overload(final Protocol protocol) throws IOException, InterruptedException {
        final int count = protocol == Protocol.REST ? plan.restTurns() : 1;
        final List<CurvePoint> turns = new ArrayList<>();
        for (int turn = 0; turn < count; turn++) {
            turns.addAll(steps(protocol, capacity(protocol), List.of(OverloadVerdict.PERCENT)));
        }
        return new OverloadVerdict(turns);
    }

    /** Finds the sustainable load, unless it is given. */
    ClosedLoopRates capacity(final Protocol protocol) throws IOException, InterruptedException {
        if (plan.givenRate() > 0) {
            return new ClosedLoopRates(plan.givenRate(), plan.givenRate());
        }
        try (Traders traders = protocol.saturating(exchange)) {
            exchange.catchUp(traders.closed(0));
            final Throughput result = exchange.catchUp(traders.closed(plan.loadNs()));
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

    /** Offers percentages of the sustainable load, one after the other. */
    List<CurvePoint> steps(final Protocol protocol, final ClosedLoopRates capacity, final List<Integer> percents)
            throws IOException, InterruptedException {
        final List<CurvePoint> steps = new ArrayList<>();
        for (final int percent : percents) {
            // Each step has new connections, because the gateway closes those that a light load leaves idle.
            try (Traders traders = protocol.crowd(exchange, settings)) {
                // A connection's first request costs more than later ones.
                exchange.catchUp(traders.closed(0));
                steps.add(step(protocol, traders, capacity, percent));
            }
        }
        return steps;
    }

    private void warmUp(final Protocol protocol) throws IOException, InterruptedException {
        try (Traders traders = protocol.saturating(exchange)) {
            exchange.warmUp(traders, plan.halfWarmUpNs(protocol));
        }
    }

    /** The first refusals make the JVM recompile the request path, which belongs to the warm-up. */
    private void rehearseOverload(final Protocol protocol) throws IOException, InterruptedException {
        try (Traders traders = protocol.crowd(exchange, settings)) {
            long refusals = 0;
            for (int i = 0; i < MAX_REHEARSALS && refusals == 0; i++) {
                refusals = exchange.catchUp(traders.closed(plan.onsetNs()))
                        .sample()
                        .refusals();
            }
        }
        Thread.sleep(RECOVERY_MS);
    }

    private CurvePoint step(
            final Protocol protocol, final Traders traders, final ClosedLoopRates capacity, final int percent)
            throws InterruptedException {
        // A collection during the step would count as the exchange's latency.
        System.gc();
        final Schedule schedule = plan.schedule(protocol, percent, traders.intervalNs(capacity.offered(percent)));
        traders.readEvery(percent > 100 ? CurvePlan.OVERLOAD_TICK_NS / 2 : 0);
        final long elections = exchange.elections();
        final Throughput result = exchange.catchUp(traders.open(schedule));
        final CurvePoint step = new CurvePoint(percent, capacity, result, exchange.elections() - elections);
        System.out.println(step.row());
        if (result.sample().refusals() > 0) {
            Thread.sleep(Math.max(0, RECOVERY_MS - (long) result.catchUpMillis()));
        }
        return step;
    }
}
