package io.unidatum.exchange.simulator.cluster;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;

/**
 * The parameters that fully determine one run of the consensus drill.
 *
 * @param name the name of a {@link Case}, or {@link #SEARCH}.
 * @param without names of the rules to remove, separated by commas.
 */
public record Trial(String name, int members, long seed, String without) {
    static final String SEARCH = "search";

    /** Runs a trial; to be called through the {@link Simulator}. */
    public static Map<String, Object> run(
            final Path folder,
            final PrintWriter log,
            final String name,
            final int members,
            final long seed,
            final String without,
            final String gatewayClass)
            throws ReflectiveOperationException {
        final boolean isSearch = name.equals(SEARCH);
        final SimulatedCluster cluster = new SimulatedCluster(
                seed, new SimulatedCluster.Shape(members, 1, isSearch && seed % 4 == 0, isSearch), folder, log);
        for (final Rule rule : Rule.parse(without)) {
            rule.removeFrom(cluster.world);
        }
        final Gateway gateway = gatewayClass.isEmpty()
                ? null
                : (Gateway) Class.forName(gatewayClass).getConstructor().newInstance();
        return cluster.run(() -> {
            cluster.awaitHealthy();
            if (gateway != null) {
                cluster.start(gateway);
            }
            if (isSearch) {
                new Search(cluster).run();
            } else {
                new Scripts(cluster).run(Names.parse("CASE", Case.values(), name));
            }
            cluster.compareWithModel();
        });
    }

    /** Returns the outcome of {@link SimulatedCluster#run}. */
    Map<String, Object> simulate(final Path logFile) throws IOException, ReflectiveOperationException {
        return Simulator.run(Trial.class, logFile, name, members, seed, without, "");
    }

    /**
     * Runs the search on three members with a gateway as well, whose commands must take effect in the order sent.
     *
     * @return the counters by name, and the first violation, if any, under the key {@code violation}.
     */
    public static Map<String, Object> searchWith(
            final Class<? extends Gateway> gateway, final long seed, final Path logFile)
            throws IOException, ReflectiveOperationException {
        return Simulator.run(Trial.class, logFile, SEARCH, 3, seed, "", gateway.getName());
    }

    /** Returns the drill settings that reproduce this trial. */
    @Override
    public String toString() {
        return "CASE=" + name + " MEMBERS=" + members + " SEED=" + seed
                + (without.isEmpty() ? "" : " WITHOUT=" + without);
    }
}
