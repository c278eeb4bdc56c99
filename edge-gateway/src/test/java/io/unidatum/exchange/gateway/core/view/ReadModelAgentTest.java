package io.unidatum.exchange.gateway.core.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientContext;
import io.unidatum.exchange.client.view.ExchangeView;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestOutcome;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Steps the agent manually against a real cluster's journal. */
@Slow
class ReadModelAgentTest {
    private static final long ACCOUNT = ExchangeTestCluster.FIRST_ACCOUNT;
    private static final long ONE = 100_000_000L;
    private static final Duration WAIT = Duration.ofSeconds(30);

    @Test
    void shouldGiveNoAnswerFromAStateImageThatTheJournalHasLeftBehind() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(1);
            cluster.takeSnapshot();
            final TestOutcome order;
            try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                order = ExchangeTestCluster.accept(
                        gateway, TestCommands.limitOrder(ACCOUNT, ExchangeTestCluster.DEC_USD, Side.BUY, ONE, ONE));
            }
            try (ClusterClient client = connect(cluster)) {
                final ReadModelAgent agent = start(cluster, client);
                step(agent, "an image", () -> agent.status().sequence() > 0);

                assertThat(agent.status().ready()).isFalse();
                assertThat(agent.hasCurrentKeys()).isFalse();
                final CompletableFuture<Integer> early = openOrders(agent);
                assertThatThrownBy(early::join).hasMessageContaining("STARTING");

                step(agent, "the journal's end", () -> agent.status().ready());
                assertThat(agent.hasCurrentKeys()).isTrue();
                final CompletableFuture<Integer> answer = openOrders(agent);
                step(agent, "an answer", answer::isDone);
                assertThat(answer.join()).isEqualTo(1);
                assertThat(agent.status().sequence()).isGreaterThanOrEqualTo(order.lastSequence());
                assertQueriesAreSharedOut(agent);
                agent.onClose();
            }
        }
    }

    /** The journal begins at a low encoding version, which its first commands raise. */
    @Test
    void shouldNotAskForAnUpgradeThatTheRestOfTheJournalContains() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1)) {
            cluster.bootstrap(1);
            try (ClusterClient client = connect(cluster)) {
                final ReadModelAgent agent = start(cluster, client);
                try {
                    step(agent, "the journal's end", () -> {
                        assertThat(agent.status().awaitsUpgrade()).isFalse();
                        return agent.status().ready();
                    });
                } finally {
                    agent.onClose();
                }
            }
        }
    }

    private static ClusterClient connect(final ExchangeTestCluster cluster) {
        final ClusterClientContext ctx = new ClusterClientContext();
        ctx.members = cluster.members();
        ctx.key = cluster.gatewayKey();
        ctx.aeronDirectoryName = cluster.clientAeronDirectoryName();
        return ClusterClient.launch(ctx);
    }

    private static ReadModelAgent start(final ExchangeTestCluster cluster, final ClusterClient client) {
        final ReadModelAgent agent = new ReadModelAgent(
                cluster.members(),
                cluster.clientAeronDirectoryName(),
                "127.0.0.1",
                new ExchangeView(),
                List.of(),
                loaded -> CompletableFuture.completedFuture(null),
                () -> client.journalEnd(TimeUnit.SECONDS.toNanos(5)),
                cluster.gatewayKey().publicKeyHex());
        agent.onStart();
        return agent;
    }

    /** Queries pile up while the agent is not stepped. */
    private static void assertQueriesAreSharedOut(final ReadModelAgent agent) {
        final long subAccount = ACCOUNT + 1;
        final ReadModel model = new ReadModel(agent, account -> account == subAccount ? ACCOUNT : account, null);
        final List<CompletableFuture<Long>> admitted = new ArrayList<>();
        for (int i = 0; i < 17_500; i++) {
            admitted.add(model.query(ACCOUNT, 0, WAIT, ExchangeView::sequence));
        }
        assertThatThrownBy(() ->
                        model.query(subAccount, 0, WAIT, ExchangeView::sequence).getNow(null))
                .hasMessageContaining("OVERLOADED");
        admitted.add(model.query(ACCOUNT + 2, 0, WAIT, ExchangeView::sequence));

        step(agent, "all answers", () -> admitted.stream().allMatch(CompletableFuture::isDone));
        assertThat(admitted).noneMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(model.query(ACCOUNT, 0, WAIT, ExchangeView::sequence))
                .as("a query after the flood")
                .isNotDone();
    }

    private static CompletableFuture<Integer> openOrders(final ReadModelAgent agent) {
        return agent.query(0, WAIT, view -> view.account(ACCOUNT).openOrders().size());
    }

    private static void step(
            final ReadModelAgent agent, final String what, final java.util.function.BooleanSupplier isReached) {
        ExchangeTestCluster.await(what, () -> {
            agent.doWork();
            return isReached.getAsBoolean();
        });
    }
}
