package io.unidatum.exchange.benchmarks.arrivals;

import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.ProcessorTimes;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Schedule;
import io.unidatum.exchange.benchmarks.Usage;
import io.unidatum.exchange.benchmarks.UsageInterval;
import io.unidatum.exchange.benchmarks.arrivals.ArrivalsPlan.Step;
import io.unidatum.exchange.benchmarks.path.DurableExchange;
import io.unidatum.exchange.benchmarks.path.Traders;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Warms a new exchange up, and measures it under each load and at rest. Runs once. */
final class ArrivalsTurn {
    /** The share of orders that the exchange did not accept, in the worst of the measured loads. */
    static final Figure NOT_ACCEPTED = new Figure("not_accepted_percent", "%");

    /** How long the exchange has to adapt to a load, or to rest, before it is measured. */
    private static final long LEAD_IN_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int FEW_IN_FLIGHT = 4;

    private final Map<Figure, Double> figures = new LinkedHashMap<>();
    private final Map<String, Long> generator =
            Map.of("generator", ProcessHandle.current().pid());
    private final DurableExchange exchange;
    private final ArrivalsPlan plan;
    private final Map<String, Long> pids;

    /** The measurements of one load. {@code delays} are the times from when an order was due until it was sent. */
    private record Result(String name, Sample sample, Sample delays, UsageInterval used, Usage generator) {}

    ArrivalsTurn(final DurableExchange exchange, final ArrivalsPlan plan) {
        this.exchange = exchange;
        this.plan = plan;
        pids = exchange.pids();
    }

    Map<Figure, Double> run() throws IOException, InterruptedException {
        for (final Protocol protocol : plan.protocols()) {
            warmUp(protocol);
        }

        final long elections = exchange.elections();
        final List<Result> results = new ArrayList<>();
        for (final Step step : plan.steps()) {
            results.add(measure(step));
        }
        final UsageInterval atRest = rest();
        if (!exchange.pids().equals(pids)) {
            throw new IllegalStateException("a process of the exchange was restarted, so its cost is unknown");
        }

        for (final Result result : results) {
            putLatency(result);
            putCost(result, new OrderCost(result.sample().accepted(), result.used(), atRest));
        }
        put("idle_processors", atRest.total().cpuMicros() / 1e6 / atRest.seconds(), "processors");
        put("idle_wakeups_per_second", atRest.total().wakeUps() / atRest.seconds(), "1/s");
        put("elections", exchange.elections() - elections, "elections");
        put(NOT_ACCEPTED.name(), notAcceptedPercent(results), NOT_ACCEPTED.unit());
        return figures;
    }

    /** Many orders in flight warm up the code that runs per order. Few warm up the code that runs per wake-up. */
    private void warmUp(final Protocol protocol) throws IOException, InterruptedException {
        for (final int inFlight : List.of(protocol.maxInFlight(), FEW_IN_FLIGHT)) {
            try (Traders traders = protocol.connect(exchange, inFlight)) {
                exchange.warmUp(traders, plan.warmUpNs(protocol) / 2);
            }
        }
    }

    /** The cost includes catching up, so that it covers all the work that the orders cause. */
    private Result measure(final Step step) throws IOException, InterruptedException {
        try (Traders traders = step.protocol().connect(exchange, step.protocol().maxInFlight())) {
            // A connection's first request costs more than later ones.
            traders.closed(0);
            // A collection during the load would count as the exchange's latency.
            System.gc();
            final long intervalNs = traders.intervalNs(step.rate());
            exchange.catchUp(offer(traders, Schedule.random(intervalNs, LEAD_IN_NS), new Sample()));

            final Sample delays = new Sample();
            final ProcessorTimes before = ProcessorTimes.read(pids);
            final ProcessorTimes generatorBefore = ProcessorTimes.read(generator);
            final Sample sample = offer(traders, Schedule.random(intervalNs, plan.durationNs()), delays);
            final Usage generated =
                    ProcessorTimes.read(generator).since(generatorBefore).total();
            exchange.catchUp(sample);
            final UsageInterval used = ProcessorTimes.read(pids).since(before);

            print(step, sample);
            if (sample.accepted() == 0) {
                throw new IllegalStateException(step.name() + ": the exchange accepted no order");
            }
            return new Result(step.name(), sample, delays, used, generated);
        }
    }

    private static Sample offer(final Traders traders, final Schedule schedule, final Sample delays)
            throws IOException, InterruptedException {
        final TimerSlack slack = TimerSlack.minimise();
        try {
            return traders.open(schedule, delays::latency);
        } finally {
            slack.restore();
        }
    }

    private UsageInterval rest() throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(LEAD_IN_NS);
        final ProcessorTimes before = ProcessorTimes.read(pids);
        TimeUnit.NANOSECONDS.sleep(plan.durationNs());
        return ProcessorTimes.read(pids).since(before);
    }

    private static void print(final Step step, final Sample sample) {
        System.out.printf(
                Locale.ROOT,
                "  %-12s p50 %,.0f us, p99 %,.0f us; %,d of %,d accepted%n",
                step.name(),
                sample.micros(50),
                sample.micros(99),
                sample.accepted(),
                sample.requests());
    }

    private void putLatency(final Result result) {
        final String name = result.name();
        put(name + "_per_second", result.sample().acceptedPerSecond(), "orders/s");
        put(name + "_p50_us", result.sample().micros(50), "us");
        put(name + "_p99_us", result.sample().micros(99), "us");
        put(name + "_send_delay_p50_us", result.delays().micros(50), "us");
        put(name + "_send_delay_p99_us", result.delays().micros(99), "us");
    }

    private void putCost(final Result result, final OrderCost cost) {
        final String name = result.name();
        System.out.println();
        cost.table(name).forEach(System.out::println);
        put(name + "_cpu_us", cost.gross().cpuMicros(), "us");
        put(name + "_cpu_net_us", cost.net().cpuMicros(), "us");
        put(name + "_wakeups", cost.gross().wakeUps(), "1/order");
        put(name + "_wakeups_net", cost.net().wakeUps(), "1/order");
        put(name + "_compilers_cpu_us", cost.compilers().cpuMicros(), "us");
        put(name + "_generator_cpu_us", result.generator().cpuMicros() / cost.orders(), "us");
    }

    private static double notAcceptedPercent(final List<Result> results) {
        return results.stream()
                .map(Result::sample)
                .mapToDouble(sample -> 100 - 100.0 * sample.accepted() / sample.requests())
                .max()
                .orElseThrow();
    }

    private void put(final String name, final double value, final String unit) {
        figures.put(new Figure(name, unit), value);
    }
}
