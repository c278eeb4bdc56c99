package io.unidatum.exchange.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A leader that cannot write its log commits nothing but still sends heartbeats, so it must give up its role. */
@Slow
class HangingDiskTest {
    @Test
    void shouldReplaceALeaderWhoseLogCannotBeWritten(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder)
            throws Exception {
        assertThat(Simulator.run(Script.class, folder.resolve("nodes.log"))).doesNotContainKey("violation");
    }

    /** Runs inside the simulation. */
    public static final class Script {
        private static final long HANG_MS = 15_000;

        private Script() {}

        public static Map<String, Object> run(final Path folder, final PrintWriter log) {
            final SimulatedCluster cluster =
                    new SimulatedCluster(1, new SimulatedCluster.Shape(3, 1, false, false), folder, log);
            return cluster.run(() -> {
                cluster.awaitHealthy();
                final List<SimulatedNode> followers = cluster.except(List.of(cluster.leader()));
                cluster.hangDisk(cluster.leader(), HANG_MS);
                cluster.send(1);
                if (!cluster.within(HANG_MS, () -> followers.stream().anyMatch(SimulatedNode::isLeader))) {
                    throw new AssertionError("the leader has kept its role");
                }
                cluster.awaitHealthy();
                cluster.compareWithModel();
            });
        }
    }
}
