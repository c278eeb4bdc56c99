package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests an older node when the cluster switches to an encoding version that it does not support. */
@Timeout(60)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VersionGuardTest {
    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    private static ExchangeTestCluster cluster;

    @BeforeAll
    static void launch() {
        cluster = ExchangeTestCluster.launch(1);
        cluster.bootstrap(1);
    }

    @AfterAll
    static void close() {
        cluster.close();
    }

    /** Runs last, because it stops the node. */
    @Test
    @Order(Integer.MAX_VALUE)
    void shouldStopWhereNewerBuildsContinue() throws InterruptedException {
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            operator.offer(
                    TestCommands.setEncodingVersion(EncodingVersions.LAST + 1).provenBy(cluster.operatorKey()));

            final Optional<Throwable> reason = cluster.node(0).awaitTermination();

            assertThat(reason.orElseThrow())
                    .hasMessageContaining("this build knows 1 to " + EncodingVersions.LAST)
                    .hasMessageContaining("start this node on a newer build");
        }
        assertThat(errors.expected()).singleElement().asString().startsWith("node failed");
    }

    @Test
    void shouldContinueIfTheSwitchIsUnauthorisedOrTheVersionUnknown() {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey());
                TestSession operator = cluster.connect(cluster.operatorKey())) {
            assertThat(gateway.send(TestCommands.setEncodingVersion(EncodingVersions.LAST + 1))
                            .reason())
                    .isEqualTo(RejectReason.NOT_AUTHORISED);
            assertThat(operator.send(TestCommands.setEncodingVersion(EncodingVersions.LAST + 2))
                            .reason())
                    .isEqualTo(RejectReason.UNSUPPORTED_VERSION);
            accept(operator, TestCommands.setEncodingVersion(EncodingVersions.LAST));
        }
        // A node refreshes its health report only 20 times a second.
        ExchangeTestCluster.await("the switch in the node's health", () -> Integer.valueOf(EncodingVersions.LAST)
                .equals(cluster.node(0).health().toMap().get("encodingVersion")));
        assertThat(cluster.node(0).health().toMap()).containsEntry("knownEncodingVersion", EncodingVersions.LAST);
    }

    @Test
    void shouldMeasureHowLongASnapshotHoldsCommandsUp() {
        assertThat(cluster.node(0).facts().snapshots().pauseNs()).isZero();

        cluster.takeSnapshot();

        ExchangeTestCluster.await(
                "the pause", () -> cluster.node(0).facts().snapshots().pauseNs() > 0);
        assertThat((double) cluster.node(0).health().toMap().get("longestSnapshotPauseMs"))
                .isPositive();
    }
}
