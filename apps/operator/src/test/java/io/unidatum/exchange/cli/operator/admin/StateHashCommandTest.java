package io.unidatum.exchange.cli.operator.admin;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Slow
@Timeout(120)
class StateHashCommandTest {
    private static final int LARGE = 20_000;
    private static final int WINDOW = 100;

    @TempDir
    Path folder;

    @Test
    void shouldTakeASnapshotOnlyForALargeState() throws IOException {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(1);
            cluster.operatorKey().save(folder.resolve("operator.key"));
            assertThat(stateHash(cluster)).matches("[0-9a-f]{16} \\(sequence \\d+\\)\\s*");
            assertThat(cluster.node(0).health().toMap()).containsEntry("snapshots", 0L);

            fill(cluster);

            final String printed = stateHash(cluster);
            assertThat(printed)
                    .startsWith((String) cluster.node(0).health().toMap().get("snapshotHash"))
                    .contains("from a snapshot, the same on 1 of 1 nodes");

            // A snapshot this large is written through a temporary file. Restart the node to check that it loads.
            final Object orders = cluster.node(0).health().toMap().get("openOrders");
            cluster.stop(0);
            cluster.start(0);
            cluster.awaitSameJournals();
            assertThat(cluster.node(0).health().toMap()).containsEntry("openOrders", orders);
        }
    }

    @Test
    void shouldSayThatANodeWasNotCompared() throws IOException {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(3)) {
            cluster.bootstrap(1);
            cluster.operatorKey().save(folder.resolve("operator.key"));
            assertThat(stateHash(cluster)).hasLineCount(1);

            cluster.stop((cluster.awaitLeader() + 1) % 3);

            assertThat(stateHash(cluster)).contains("the same on 2 of 3 nodes");
        }
    }

    private static void fill(final ExchangeTestCluster cluster) {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            while (ExchangeTestCluster.accept(gateway, bid()).orderId() < LARGE) {
                for (int i = 0; i < WINDOW; i++) {
                    gateway.offer(bid());
                }
            }
        }
    }

    private static TestCommands.Command bid() {
        return TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.BUY, Decimal8.ONE, Decimal8.ONE);
    }

    private String stateHash(final ExchangeTestCluster cluster) {
        final Map<String, String> environment = Map.of(
                "CLUSTER_HOSTS", String.join(",", Collections.nCopies(cluster.size(), "127.0.0.1")),
                "CLUSTER_BASE_PORT", Integer.toString(cluster.members().get(0).firstPort()),
                "OPERATOR_KEY_FILE", folder.resolve("operator.key").toString(),
                "DATA_DIR", folder.toString());
        final CommandLine commandLine = OperatorCommandLine.of(environment, "admin", "state-hash");
        final StringWriter out = new StringWriter();
        commandLine.setOut(new PrintWriter(out, true));
        commandLine.setErr(new PrintWriter(out, true));
        assertThat(commandLine.execute("admin", "state-hash"))
                .as(out.toString())
                .isZero();
        return out.toString();
    }
}
