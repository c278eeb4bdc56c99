package io.unidatum.exchange.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aeron.driver.MediaDriver;
import io.unidatum.exchange.driver.FreePorts;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestNames;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.testing.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;

@Slow
class UnresolvedMemberTest {
    @Test
    void shouldOpenASessionWhileOneMembersNameDoesNotResolve() {
        final TestNames names = new TestNames();
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1);
                MediaDriver driver = names.launchDriver()) {
            cluster.bootstrap(1);
            final ClusterClientContext ctx = new ClusterClientContext();
            ctx.members =
                    List.of(cluster.members().get(0), new MemberEndpoints(1, TestNames.PEER, FreePorts.basePort(1)));
            ctx.aeronDirectoryName = driver.aeronDirectoryName();
            ctx.key = cluster.gatewayKey();

            try (ClusterClient client = ClusterClient.launch(ctx)) {
                await().until(() -> client.status().connected());
            }

            assertThat(names.failures()).isPositive();
        }
    }
}
