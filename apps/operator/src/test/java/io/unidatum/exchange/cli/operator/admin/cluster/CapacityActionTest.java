package io.unidatum.exchange.cli.operator.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.memory.HeapModels;
import io.unidatum.exchange.cli.operator.OperatorCommandLine;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.health.HeapHealth;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Tests enabling and changing capacity limits on a real node. A single status server stands in for all other processes
 * and reports their heap.
 */
@Timeout(180)
class CapacityActionTest {
    private final Map<String, String> environment = new HashMap<>();
    private volatile boolean isStarved;

    @TempDir
    private Path folder;

    @Test
    void shouldSetDefaultsAndRefuseWhatAHeapCannotHold() throws IOException {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1);
                StatusServer others = StatusServer.launch("127.0.0.1", 0, "market-data", this::health)) {
            cluster.bootstrap(1, EncodingVersions.MIN_SERVED);
            configure(cluster, others);
            assertThat(exchange(0, "admin capacity")).contains("No limits are set");
            assertThat(exchange(0, "admin capacity --orders 7 --dry-run"))
                    .containsPattern("orders +0 +7 ")
                    .containsPattern("positions +0 +50000 ");

            // The test's node reports no heap, so raising a limit needs --force.
            assertThat(exchange(0, "admin capacity --profile small --force")).containsPattern("orders +0 +200000 ");
            assertThat(exchange(0, "admin capacity")).containsPattern("requests +\\d+ +2097152 ");
            assertThat(exchange(1, "admin capacity --requests 4000000"))
                    .contains("--requests must be from 1 to 2097152 at this encoding version");
            assertThat(exchange(1, "admin capacity --orders 4000000"))
                    .contains("the limits are unchanged", "market-data needs MARKET_DATA_HEAP_MB=");
            assertThat(exchange(1, "admin capacity --orders 0")).contains("--orders must be from 1 to 4194304");
            assertThat(exchange(0, "admin capacity --orders 7 --dry-run")).containsPattern("orders +0 +7 ");
            assertThat(exchange(0, "admin capacity")).containsPattern("orders +0 +200000 ");

            exchange(0, "admin capacity --orders 4000000 --force");
            exchange(0, "admin capacity --orders 3000000");
            assertThat(exchange(0, "admin capacity")).containsPattern("orders +0 +3000000 ");
            assertThat(Health.metrics(cluster.members().get(0).status())).contains("resource=\"orders\"} 3000000.0");

            // The stand-in does not report an encoding version.
            assertThat(exchange(1, "admin encoding-version 14")).contains("do not know encoding version 14");

            exchange(0, "status");
            assertStatusAsksVaultGateAndBackups(others.port());
            isStarved = true;
            assertThat(exchange(1, "status")).contains("not healthy");
        }
    }

    private void assertStatusAsksVaultGateAndBackups(final int livePort) {
        final int deadPort = FreePorts.contiguous(1);
        final String dead = "127.0.0.1:" + deadPort;

        assertThat(exchange(1, "status --vault-url http://127.0.0.1:" + livePort + ",http://" + dead))
                .containsPattern("vault +\\S+ +UP")
                .contains("Problems: vault-1 does not answer.");
        assertThat(exchange(1, "status --decoin-gate-url http://127.0.0.1:1 --decoin-gate-status-port " + deadPort))
                .contains("Problems: decoin-gate does not answer.");
        assertThat(exchange(1, "status --backup-status " + dead)).contains("Problems: backups does not answer.");
        assertThat(exchange(0, "status --backup-status none")).doesNotContain("backups");

        final String named = environment.remove("BACKUP_STATUS");
        assertThat(exchange(1, "status --backup-status-port " + deadPort)).contains("or set BACKUP_STATUS");
        environment.put("BACKUP_STATUS", named);
    }

    private record OtherHealth(HealthStatus status, HeapHealth heap) implements ComponentHealth {}

    private OtherHealth health() {
        return new OtherHealth(
                HealthStatus.upOrDegraded(!isStarved),
                new HeapHealth(
                        256L << 20, 0, 0, isStarved, "MARKET_DATA_HEAP_MB", null, null, HeapModels.marketData()));
    }

    private void configure(final ExchangeTestCluster cluster, final StatusServer others) throws IOException {
        cluster.operatorKey().save(folder.resolve("operator.key"));
        environment.put("CLUSTER_HOSTS", "127.0.0.1");
        environment.put(
                "CLUSTER_BASE_PORT", Integer.toString(cluster.members().get(0).firstPort()));
        environment.put("OPERATOR_KEY_FILE", folder.resolve("operator.key").toString());
        environment.put("DATA_DIR", folder.toString());
        for (final String name : List.of("GATEWAY_STATUS", "MARKET_DATA_STATUS", "LEDGER_STATUS", "BACKUP_STATUS")) {
            environment.put(name, "127.0.0.1:" + others.port());
        }
    }

    private String exchange(final int expectedExitCode, final String command) {
        final String[] arguments = command.split(" ");
        final StringWriter out = new StringWriter();
        final CommandLine commandLine = OperatorCommandLine.of(environment, arguments)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true));
        assertThat(commandLine.execute(arguments)).as(out.toString()).isEqualTo(expectedExitCode);
        return out.toString();
    }
}
