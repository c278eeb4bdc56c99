package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.service.ServiceFacts;
import io.unidatum.exchange.sbe.common.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that the lookahead finds upcoming commands in a real cluster's log buffers. */
@Timeout(120)
class LogLookaheadClusterTest {
    private static final long ONE = 100_000_000L;
    private static final int COMMANDS = 3_000;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    @Test
    void shouldFindCommandsAheadUnderLoadAndInAReplay() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(2);
            try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                for (int i = 0; i < COMMANDS; i++) {
                    final TestCommands.Command order = order(i);
                    ExchangeTestCluster.await("room in the ingress", () -> {
                        gateway.poll();
                        return gateway.offer(order);
                    });
                }
                // Responses may be dropped while this thread is descheduled. This last command is retried, and executes
                // after all the others.
                final long last =
                        ExchangeTestCluster.accept(gateway, order(COMMANDS)).lastSequence();
                ExchangeTestCluster.await(
                        "the node's facts of it", () -> cluster.node(0).facts().lastSequence() >= last);
            }
            final ServiceFacts live = cluster.node(0).facts();
            assertThat(live.commandsAhead()).isGreaterThan(COMMANDS / 10);

            cluster.stopAll();
            cluster.startAll();
            cluster.awaitLeader();
            ExchangeTestCluster.await(
                    "the replay", () -> cluster.node(0).facts().lastSequence() >= live.lastSequence());
            final ServiceFacts replayed = cluster.node(0).facts();
            assertThat(replayed.chainHash()).isEqualTo(live.chainHash());
            assertThat(replayed.commandsAhead()).isGreaterThan(COMMANDS / 2);
        }
    }

    private static TestCommands.Command order(final int i) {
        return TestCommands.limitOrder(
                FIRST_ACCOUNT + i % 2, DEC_USD, i % 2 == 0 ? Side.SELL : Side.BUY, 100 * ONE, (1 + i % 5) * ONE);
    }
}
