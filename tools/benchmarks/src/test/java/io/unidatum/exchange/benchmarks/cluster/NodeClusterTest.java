package io.unidatum.exchange.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.engine.OrderCycle;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.node.BenchmarkNode;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the benchmark's order cycle against a node in a separate process. */
class NodeClusterTest {
    private static final int COMMANDS = 2_000;

    @TempDir
    private Path folder;

    @Test
    @Slow
    void shouldCarryOutTheOrdersOverAndOver() throws Exception {
        final OrderCycle cycle = new OrderCycle(COMMANDS, 1);
        try (NodeCluster cluster = new NodeCluster(BenchmarkNode.EXCHANGE, 1, cycle.frameLength(), folder, Map.of());
                ClientDriver driver = ClientDriver.launch(new ClientDriverContext());
                Session session = new Session(cluster, driver)) {
            session.open(cycle);
            final Commands commands = new Commands(session.client(), cycle);
            final Sample batches = new Sample();
            while (batches.responses() <= cycle.size()) {
                batches.add(Load.start(MessageLine.of(commands, 10, 20), TimeUnit.MILLISECONDS.toNanos(100))
                        .await());
            }
            assertThat(batches.failures()).isZero();
            assertThat(batches.rejects()).isLessThan(batches.responses() / 100);

            final Sample single = Load.open(MessageLine.of(commands, 100, 1), 1_000_000, 100_000_000);
            assertThat(single.responses()).isEqualTo(100);
            assertThat(single.failures()).isZero();
        }
    }
}
