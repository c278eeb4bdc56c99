package io.unidatum.exchange.cli.operator.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.cli.memory.CapacityProfile;
import io.unidatum.exchange.cli.operator.admin.action.ClusterCapacity;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.Resource;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BootstrapTest {
    @Test
    void shouldStartANewExchangeWithTheNewestEncodingVersion() {
        assertThat(Bootstrap.ENCODING_VERSION).isEqualTo(EncodingVersions.LAST);
    }

    @Test
    void shouldCompleteASetupThatEndedAfterTheGenesis() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            try (TestSession operator = cluster.connect(cluster.operatorKey())) {
                ExchangeTestCluster.accept(
                        operator, TestCommands.genesis(cluster.operatorKey().publicKey(), 0, 0));
            }

            setUp(cluster);

            assertThat(ClusterCapacity.read(cluster.members(), 0).encodingVersion())
                    .isEqualTo(EncodingVersions.LAST);
        }
    }

    @Test
    void shouldLeaveTheNewestEncodingVersionToTheOperatorOfAnExistingExchange() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(1, EncodingVersions.MIN_SERVED);

            setUp(cluster);

            assertThat(ClusterCapacity.read(cluster.members(), 0).encodingVersion())
                    .isEqualTo(EncodingVersions.MIN_SERVED);
            assertThat(ClusterCapacity.read(cluster.members(), 0).facts().limits())
                    .as("a setup that was interrupted before the limits is completed")
                    .isEqualTo(CapacityProfile.SMALL.limits().with(Resource.REQUESTS, 2_097_152));
        }
    }

    private static void setUp(final ExchangeTestCluster cluster) {
        new Bootstrap(
                        cluster.operatorKey(),
                        CommandLine.populateCommand(new OperatorSettings()),
                        cluster.members(),
                        "127.0.0.1")
                .run(null, null, null, null, false, TimeUnit.MINUTES.toNanos(1));
    }
}
