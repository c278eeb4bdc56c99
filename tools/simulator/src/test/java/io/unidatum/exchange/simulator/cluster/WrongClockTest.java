package io.unidatum.exchange.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts wrong clocks on three nodes. After a failure, the nodes' log is kept in the temporary folder. */
@Slow
class WrongClockTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @ParameterizedTest
    @ValueSource(longs = {8, -8})
    void shouldKeepTradingButNeverLeadWithOneWrongClock(final long hours) throws Exception {
        assertThat(run(Scenario.ONE_CLOCK, hours, "")).doesNotContainKey("violation");
    }

    @Test
    void shouldKeepTimeRunningWhileItIsAheadUntilItIsCured() throws Exception {
        assertThat(run(Scenario.ALL_CLOCKS, 8, "")).doesNotContainKey("violation");
    }

    @ParameterizedTest
    @CsvSource({"ONE_CLOCK, may-lead, with a wrong clock", "ALL_CLOCKS, continue-time, time stands still"})
    void shouldFailWithoutTheRule(final Scenario scenario, final String without, final String violation)
            throws Exception {
        assertThat((String) run(scenario, 8, without).get("violation")).contains(violation);
    }

    private Map<String, Object> run(final Scenario scenario, final long hours, final String without) throws Exception {
        return Simulator.run(Script.class, folder.resolve("nodes.log"), scenario.name(), hours, without);
    }

    enum Scenario {
        ONE_CLOCK(Script::oneClock),
        ALL_CLOCKS(Script::allClocks);

        final Consumer<Script> steps;

        Scenario(final Consumer<Script> steps) {
            this.steps = steps;
        }
    }

    /** Runs inside the simulation. */
    public static final class Script {
        private static final long FAILOVER_MS = 3_000;

        private final SimulatedCluster cluster;
        private final ClockFaults clocks;
        private final long offsetNs;

        private Script(final SimulatedCluster cluster, final long offsetNs) {
            this.cluster = cluster;
            this.offsetNs = offsetNs;
            clocks = cluster.clocks;
        }

        public static Map<String, Object> run(
                final Path folder, final PrintWriter log, final String name, final long hours, final String without)
                throws ReflectiveOperationException {
            final SimulatedCluster cluster =
                    new SimulatedCluster(1, new SimulatedCluster.Shape(3, 1, false, false), folder, log);
            for (final Rule rule : Rule.parse(without)) {
                rule.removeFrom(cluster.world);
            }
            return cluster.run(() -> {
                cluster.awaitHealthy();
                Scenario.valueOf(name).steps.accept(new Script(cluster, TimeUnit.HOURS.toNanos(hours)));
                cluster.awaitHealthy();
                cluster.compareWithModel();
            });
        }

        void oneClock() {
            // The first leader is also the first to stand in every later election.
            final SimulatedNode wrong = cluster.leader();
            clocks.jump(List.of(wrong), offsetNs);
            clocks.requireRunningTime();
            cluster.awaitHealthy();
            requireVerdicts(wrong);

            clocks.restart(cluster.nodes);
            clocks.requireRunningTime();
            cluster.awaitHealthy();
            requireVerdicts(wrong);

            final SimulatedNode lost = cluster.leader();
            final SimulatedNode right = cluster.except(List.of(wrong, lost)).get(0);
            loseLeaderWithBestLogOn(wrong);

            // These two have never measured the third clock.
            clocks.restart(List.of(wrong, right));
            clocks.requireRunningTime();
            lost.start(0);
            cluster.awaitHealthy();

            clocks.repair();
            final SimulatedNode last = cluster.leader();
            loseLeaderWithBestLogOn(wrong);
            require(wrong.isLeader(), "the repaired node does not lead");
            requireTrueTime();
            last.start(0);
        }

        void allClocks() {
            clocks.putTimeAhead(offsetNs);
            clocks.requireRunningTime();
            clocks.restart(List.of(cluster.leader()));
            clocks.requireRunningTime();
            clocks.restart(cluster.nodes);
            clocks.requireRunningTime();

            final long beforeNs = leadNs();
            cluster.sleep(11_000);
            cluster.awaitCommit(FAILOVER_MS);
            require(beforeNs - leadNs() > TimeUnit.MILLISECONDS.toNanos(600), "true time does not catch up");
            final Map<String, Object> health = cluster.leader().health();
            require(
                    health.get("clock").equals("CONFIRMED") && (long) health.get("clockSkewMs") < -2_000,
                    "the health does not show that the time is ahead: " + health);

            // The runbook's faster cure.
            final long leadNs = leadNs();
            cluster.nodes.forEach(SimulatedNode::kill);
            cluster.world.skip(leadNs);
            cluster.nodes.forEach(node -> node.start(TimeUnit.SECONDS.toNanos(1)));
            clocks.requireRunningTime();
            requireTrueTime();
        }

        private void loseLeaderWithBestLogOn(final SimulatedNode best) {
            final SimulatedNode leader = cluster.leader();
            final LinkFaults links = new LinkFaults(cluster);
            links.stallLog(cluster.except(List.of(best, leader)));
            cluster.awaitCommit(FAILOVER_MS);
            leader.kill();
            links.heal();
            cluster.awaitCommit(FAILOVER_MS);
            clocks.requireRunningTime();
        }

        private void requireVerdicts(final SimulatedNode wrong) {
            for (final SimulatedNode node : cluster.nodes) {
                final Object verdict = node.health().get("clock");
                require(verdict.equals(node == wrong ? "WRONG" : "CONFIRMED"), node + " reports " + verdict);
            }
        }

        private void requireTrueTime() {
            require(Math.abs(leadNs()) < TimeUnit.SECONDS.toNanos(1), "the time is off by " + leadNs() + " ns");
        }

        private long leadNs() {
            return cluster.time.lastNs() - cluster.world.wallNs();
        }

        private static void require(final boolean condition, final String problem) {
            if (!condition) {
                throw new AssertionError(problem);
            }
        }
    }
}
