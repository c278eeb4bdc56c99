package io.unidatum.exchange.cli.operator.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.cli.memory.CapacityProfile;
import io.unidatum.exchange.cli.running.Health;
import io.unidatum.exchange.cli.settings.OperatorSettings;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.protocol.EncodingVersions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BootstrapTest {
    @Test
    void shouldStartANewExchangeWithTheNewestEncodingVersion() {
        assertThat(Bootstrap.ENCODING_VERSION).isEqualTo(EncodingVersions.LAST);
    }

    @Test
    void shouldLeaveTheNewestEncodingVersionToTheOperatorOfAnOlderExchange() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(1, 5);
            final Bootstrap bootstrap = new Bootstrap(
                    cluster.operatorKey(),
                    CommandLine.populateCommand(new OperatorSettings()),
                    cluster.members(),
                    "127.0.0.1");
            final Runnable repeat = () -> bootstrap.run(null, null, null, null, false, TimeUnit.MINUTES.toNanos(1));

            repeat.run();

            try (TestSession operator = cluster.connect(cluster.operatorKey())) {
                // A version cannot be lowered, so this is rejected if the repeated setup has raised it above 6.
                ExchangeTestCluster.accept(operator, TestCommands.setEncodingVersion(6));
                ExchangeTestCluster.accept(operator, TestCommands.setEncodingVersion(Bootstrap.ENCODING_VERSION));
            }
            await().until(() -> Health.of(cluster.members().get(0).status())
                            .body()
                            .path("encodingVersion")
                            .asInt()
                    == Bootstrap.ENCODING_VERSION);
            assertThatCode(repeat::run).doesNotThrowAnyException();
            assertThat(ClusterCapacity.read(cluster.members(), 0).facts().limits())
                    .as("a setup that was interrupted before the limits is completed")
                    .isEqualTo(CapacityProfile.SMALL.limits());
        }
    }
}
