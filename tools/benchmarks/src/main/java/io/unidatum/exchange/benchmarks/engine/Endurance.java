package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Settings;
import java.util.concurrent.TimeUnit;

/**
 * Offers the promised number of orders per second of cluster time, with a validity of 25 s, and with the
 * cancels that bound the book. It fails if any command is refused. The CPU time includes the cancels and the warm-up.
 */
final class Endurance {
    private static final long GATEWAY_VALID_NS = TimeUnit.SECONDS.toNanos(25);
    private static final double BILLION = 1e9;

    private Endurance() {}

    static void run(final OrderCycle cycle, final Settings settings) {
        final Traffic given = Traffic.of(settings, 1);
        final Traffic traffic = new Traffic(given.encoding(), given.hasClientIds(), GATEWAY_VALID_NS);
        final long durationNs = TimeUnit.SECONDS.toNanos(settings.number("DURATION_S", 60, 1));
        final String name = Shape.SUSTAINED.name();
        System.out.println(name + ": " + traffic);
        final Replay replay = new Replay(
                Shape.SUSTAINED,
                cycle,
                traffic,
                settings.count("GROUP", Replay.DEFAULT_GROUP, 1),
                Shape.SUSTAINED.stepNs() * cycle.orders / cycle.size());
        final Cost cost = new Cost();
        while (replay.elapsedNs() < durationNs) {
            replay.play(cost);
        }
        Figures.print(name + ".cluster_time_s", replay.elapsedNs() / BILLION, "s");
        Figures.print(name + ".accepted_per_cluster_second", BILLION * cost.orders / replay.elapsedNs(), "orders/s");
        Figures.print(name + ".cancels_per_order", (double) (cost.accepted - cost.orders) / cost.orders, "x");
        Figures.print(name + ".orders_per_second", BILLION * cost.orders / cost.cpu, "orders/s");
        Figures.print(name + ".commands_per_second", BILLION * cost.accepted / cost.cpu, "commands/s");
    }
}
