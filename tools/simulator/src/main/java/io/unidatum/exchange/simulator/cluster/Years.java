package io.unidatum.exchange.simulator.cluster;

import io.unidatum.exchange.simulator.world.World;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * One run of the years drill. On each simulated day, the client trades while faults are injected. The cluster must then
 * recover on its own, and the rest of the day is skipped. A seed produces the same initial days regardless of the
 * length of the run.
 */
public final class Years {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final int DAYS_BETWEEN_COMPARISONS = 30;

    private Years() {}

    /**
     * Runs a seed; to be called through the {@link Simulator}.
     *
     * @param areOnlyElections whether the only faults are interrupted elections, several in a row.
     * @return the outcome of {@link SimulatedCluster#run}.
     */
    public static Map<String, Object> run(
            final Path folder, final PrintWriter log, final long seed, final int days, final boolean areOnlyElections) {
        final SimulatedCluster.Shape shape =
                new SimulatedCluster.Shape(3, (seed & 2) == 0 ? 0 : 1, (seed & 1) != 0, false);
        final SimulatedCluster cluster = new SimulatedCluster(seed, shape, folder, log);
        final Map<String, Object> outcome = cluster.run(() -> live(cluster, days, areOnlyElections));
        outcome.putIfAbsent("days", 0L);
        return outcome;
    }

    private static void live(final SimulatedCluster cluster, final int days, final boolean areOnlyElections) {
        final World world = cluster.world;
        final Faults faults = new Faults(cluster);
        for (int day = 1; day <= days; day++) {
            cluster.count("days");
            cluster.awaitHealthy();
            cluster.isTrading = true;
            cluster.sleep(cluster.random.nextInt(1_000));
            faults.strike(areOnlyElections);
            cluster.awaitHealthy();
            // By now, any node that lost its data has recovered a complete copy.
            cluster.damaged.clear();
            if (day == days || day % DAYS_BETWEEN_COMPARISONS == 0) {
                cluster.compareWithModel();
            }
            world.skip(day * DAY_NS - world.skippedNs() - world.scheduler.nowNs());
            cluster.sleep(100);
        }
    }
}
