package io.unidatum.exchange.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.chains.TestNetwork;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.runtime.JsonClient;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.runtime.settings.EndpointList;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes away what the health of a vault and of its standby vouches for. */
@Slow
class VaultHealthTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private final int standbyPort = FreePorts.basePort(1);

    @Test
    void shouldBeUpOnlyWithItsStandbyAndTheJournal() throws IOException {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(1);
            final VaultContext active = context(cluster, "active", 0);
            active.standby = EndpointList.of("127.0.0.1:" + standbyPort);
            final StandbyVault standby =
                    StandbyVault.atSecondSite(context(cluster, "standby", standbyPort), Optional::empty);
            try (standby) {
                assertThat(standbyStatus()).isEqualTo("DEGRADED");
                try (VaultServer vault = VaultServer.launch(active)) {
                    await().atMost(DEADLINE).until(() -> vault.health().status() == HealthStatus.UP);
                    assertThat(standbyStatus()).isEqualTo("UP");

                    standby.close();
                    awaitProblem(vault, "VAULT_STANDBY");

                    cluster.stop(0);
                    awaitProblem(vault, "until a node's journal can be read");
                }
            }
        }
    }

    private static void awaitProblem(final VaultServer vault, final String text) {
        await().atMost(DEADLINE)
                .untilAsserted(
                        () -> assertThat(vault.health().diagnosis().message()).contains(text));
        assertThat(vault.health().status()).isEqualTo(HealthStatus.DEGRADED);
    }

    private String standbyStatus() throws IOException {
        return JsonClient.patient()
                .get("127.0.0.1:" + standbyPort, "/health")
                .path("status")
                .asText();
    }

    private VaultContext context(final ExchangeTestCluster cluster, final String name, final int port) {
        final VaultContext context = new VaultContext();
        context.members = cluster.members();
        context.aeronDirectoryName = folder.resolve(name + "-aeron").toString();
        context.port = port;
        context.seed = TestNetwork.SEED;
        context.secret = "the vault's secret";
        context.file = folder.resolve(name).resolve("signed");
        return context;
    }
}
