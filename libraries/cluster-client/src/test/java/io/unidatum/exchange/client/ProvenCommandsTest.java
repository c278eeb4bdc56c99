package io.unidatum.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.runtime.Ed25519Key;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that the client adds proofs automatically, whether or not the cluster requires them yet. */
class ProvenCommandsTest {
    private static final long ONE = 100_000_000L;
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private ExchangeTestCluster cluster;
    private ClientDriver driver;

    @BeforeEach
    void launch() {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(1, 3);
        driver = ClientDriver.launch(new ClientDriverContext());
    }

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(driver, cluster);
    }

    @Test
    void shouldSignCommandsOnceTheClusterRequiresIt() {
        try (ClusterClient operator = client(cluster.operatorKey());
                ClusterClient adapter = client(cluster.adapterKey());
                ClusterClient gateway = client(cluster.gatewayKey())) {
            accept(adapter, TestCommands.deposit(ACCOUNT, ExchangeTestCluster.DEC, ONE));
            final TestCommands.Command switching = TestCommands.setEncodingVersion(4);
            accept(operator, switching);

            assertThat(send(operator, switching).replayed()).isTrue();
            accept(operator, TestCommands.createAccount(ACCOUNT + 1));
            accept(adapter, TestCommands.deposit(ACCOUNT, ExchangeTestCluster.DEC, ONE));
            accept(adapter, TestCommands.deposit(ACCOUNT + 1, ExchangeTestCluster.DEC, ONE));
            accept(operator, TestCommands.withdrawalRules(ExchangeTestCluster.DEC, 0, 0));
            accept(gateway, TestCommands.requestWithdrawal(ACCOUNT, ExchangeTestCluster.DEC, ONE, "DECab"));
        }
    }

    private ClusterClient client(final Ed25519Key key) {
        final ClusterClientContext ctx = new ClusterClientContext();
        ctx.members = cluster.members();
        ctx.driver = driver;
        ctx.key = key;
        final ClusterClient client = ClusterClient.launch(ctx);
        await().atMost(Duration.ofSeconds(30)).until(() -> client.status().connected());
        return client;
    }

    private static void accept(final ClusterClient client, final TestCommands.Command command) {
        final CommandResult result = send(client, command);
        assertThat(result.accepted()).as("%s", result).isTrue();
    }

    private static CommandResult send(final ClusterClient client, final TestCommands.Command command) {
        return client.call(command.buffer(), 0, command.buffer().capacity(), TIMEOUT_NS);
    }
}
