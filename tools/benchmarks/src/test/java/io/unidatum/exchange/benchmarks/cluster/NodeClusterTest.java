package io.unidatum.exchange.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.engine.Cycles;
import io.unidatum.exchange.benchmarks.engine.OrderCycle;
import io.unidatum.exchange.benchmarks.engine.Traffic;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the benchmark's order cycle against a node in a separate process. */
class NodeClusterTest {
    private static final int COMMANDS = 2_000;
    private static final int FRAME_LENGTH = 100;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {BenchmarkNode.EXCHANGE, BenchmarkNode.ECHO})
    @Slow
    void shouldExecuteTheOrderCycleRepeatedly(final String service) throws Exception {
        final Traffic traffic = new Traffic(EncodingVersions.LAST, false, TimeUnit.SECONDS.toNanos(10));
        new Cycles(traffic.encoding(), 1).remote(folder.resolve("cycle"), COMMANDS);
        final OrderCycle cycle = new OrderCycle(folder.resolve("cycle"));
        try (NodeCluster cluster = new NodeCluster(service, 1, FRAME_LENGTH, folder, Map.of());
                ClientDriver driver = ClientDriver.launch(new ClientDriverContext());
                Session session = new Session(cluster, driver, traffic, service.equals(BenchmarkNode.EXCHANGE))) {
            final Commands commands = new Commands(session.client(), cycle, traffic);
            final WrittenBytes before = cluster.writtenBytes();
            final Sample batches = new Sample();
            while (batches.responses() <= cycle.size()) {
                batches.add(Load.start(MessageLine.of(commands, 10, 20), TimeUnit.MILLISECONDS.toNanos(100))
                        .await());
            }
            assertThat(batches.failures()).isZero();
            assertThat(batches.rejects()).isLessThan(batches.responses() / 100);
            assertThat(cluster.writtenBytes().since(before).recorded() / batches.responses())
                    .isBetween(50L, 500L);

            final Sample single = Load.open(MessageLine.of(commands, 100, 1), 1_000_000, 100_000_000);
            assertThat(single.responses()).isEqualTo(100);
            assertThat(single.failures()).isZero();
        }
    }
}
