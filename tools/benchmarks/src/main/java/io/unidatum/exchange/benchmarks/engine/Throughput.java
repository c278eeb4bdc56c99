package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.Spread;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;

/** Measures the accepted commands per second for one flow, in warm-up turns and measured turns. */
final class Throughput {
    private static final double BILLION = 1e9;

    private final Shape shape;
    private final Replay replay;
    private final int turns;
    private final int warmups;
    private final long repetitions;

    Throughput(final Shape shape, final OrderCycle cycle, final Settings settings) {
        final Traffic traffic = Traffic.of(settings, 100);
        final int group = settings.count("GROUP", Replay.DEFAULT_GROUP, 1);
        this.shape = shape;
        turns = settings.count("TURNS", 5, 1);
        warmups = settings.count("WARMUPS", 3, 1);
        repetitions = Math.max(1, EnginePart.commands(settings) / (cycle.to - cycle.from));
        System.out.printf(Locale.ROOT, "%s: %s, up to %d per log entry%n", shape.name(), traffic, group);
        replay = new Replay(shape, cycle, traffic, group, shape.stepNs());
    }

    void run() {
        for (int turn = 0; turn < warmups; turn++) {
            turn();
        }
        final List<Cost> costs = new ArrayList<>();
        final Histogram entries = new Cost().entries;
        for (int turn = 1; turn <= turns; turn++) {
            final Cost cost = turn();
            costs.add(cost);
            entries.add(cost.entries);
            System.out.printf(
                    Locale.ROOT,
                    "  turn %d: %.1f ns an accepted command (wall %.1f), %,d bytes allocated%n",
                    turn,
                    cost.perCommand(cost.cpu),
                    cost.perCommand(cost.wall),
                    cost.allocatedBytes);
        }
        // In the mixed flow only the orders that rest count, which are nine of every ten.
        final double counted = shape.restingOrders() == 0 ? 1 : 0.9;
        print("commands_per_second", costs, cost -> BILLION / cost.perCommand(cost.cpu), "commands/s");
        print("commands_per_second_wall", costs, cost -> BILLION / cost.perCommand(cost.wall), "commands/s");
        print("orders_per_second", costs, cost -> BILLION * counted * cost.orders / cost.cpu, "orders/s");
        print("ns_per_command", costs, cost -> cost.perCommand(cost.cpu), "ns");
        print("ratio_to_reading_and_copying", costs, cost -> (double) cost.cpu / cost.floorCpu, "x");
        print("log_bytes_per_command", costs, cost -> cost.perCommand(cost.logBytes), "bytes");
        print("journal_bytes_per_command", costs, cost -> cost.perCommand(cost.journalBytes), "bytes");
        Figures.print(shape.name() + ".p99_ns", entries.getValueAtPercentile(99), "ns");
        Figures.print(shape.name() + ".p999_ns", entries.getValueAtPercentile(99.9), "ns");
        final long allocated =
                costs.stream().mapToLong(cost -> cost.allocatedBytes).sum();
        Figures.print(shape.name() + ".bytes_per_command", costs.get(0).perCommand(allocated) / turns, "bytes");
        // The turns play the same commands, so what a command allocates shows in all of them. The JVM also allocates a
        // little on this thread, once, when it hands a method to the compiler.
        final long least =
                costs.stream().mapToLong(cost -> cost.allocatedBytes).min().orElseThrow();
        Figures.print(shape.name() + EngineBenchmark.ALLOCATED, least, "bytes");
    }

    private Cost turn() {
        final Cost cost = new Cost();
        for (long i = 0; i < repetitions; i++) {
            replay.play(cost);
        }
        return cost;
    }

    private void print(
            final String name, final List<Cost> costs, final ToDoubleFunction<Cost> figure, final String unit) {
        final Spread spread = new Spread(costs.size());
        costs.forEach(cost -> spread.add(figure.applyAsDouble(cost)));
        Figures.print(shape.name() + "." + name, spread.median(), unit);
    }
}
