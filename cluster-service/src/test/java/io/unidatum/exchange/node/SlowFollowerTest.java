package io.unidatum.exchange.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ElectionState;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.service.ExchangeService;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The only follower of a new leader has restarted, and takes longer than the heartbeat timeout to execute its log. */
@Slow
@Timeout(90)
class SlowFollowerTest {
    private volatile int heldMemberId = -1;
    private boolean isSilent;

    @Test
    void shouldKeepTheLeaderWhileItsFollowerExecutesTheLog() throws InterruptedException {
        assertOneElection(ElectionState.CLOSED);
    }

    /** The follower sends nothing between confirming the term and joining the log. */
    @Test
    void shouldKeepTheElectionOpenUntilASilentFollowerHasJoined() throws InterruptedException {
        isSilent = true;
        assertOneElection(ElectionState.LEADER_READY);
    }

    private void assertOneElection(final ElectionState stateWhileWaiting) throws InterruptedException {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(3, this::configure)) {
            cluster.bootstrap(1);
            cluster.awaitSameJournals();
            final int first = cluster.awaitLeader();
            final int successor = (first + 1) % 3;
            final int follower = (first + 2) % 3;
            final ExchangeNode node = cluster.node(successor);
            // The follower misses a command, so it cannot win.
            cluster.abort(follower);
            createAccount(cluster, ExchangeTestCluster.FIRST_ACCOUNT + 1);
            final long elections = (long) node.health().toMap().get("elections");
            cluster.abort(first);

            heldMemberId = follower;
            try {
                cluster.start(follower);
                final ExchangeNode held = cluster.node(follower);
                final String joining = ElectionState.FOLLOWER_LOG_AWAIT.name();
                ExchangeTestCluster.await("the follower to join", () -> joining.equals(held.electionState()));
                TimeUnit.NANOSECONDS.sleep(2 * cluster.context(successor).election.leaderHeartbeatTimeoutNs);

                assertThat(held.electionState()).isEqualTo(joining);
                assertThat(node.electionState()).isEqualTo(stateWhileWaiting.name());
            } finally {
                heldMemberId = -1;
            }

            assertThat(cluster.awaitLeader()).isEqualTo(successor);
            createAccount(cluster, ExchangeTestCluster.FIRST_ACCOUNT + 2);
            assertThat(node.health().toMap()).containsEntry("elections", elections + 1);
        }
    }

    private void configure(final ExchangeNodeContext ctx) {
        ctx.service = parts -> HoldableService.of(
                new ExchangeService(parts),
                method -> ctx.memberId == heldMemberId && "onSessionMessage".equals(method));
        if (isSilent && ctx.memberId == heldMemberId) {
            ctx.election.leaderHeartbeatIntervalNs = TimeUnit.MINUTES.toNanos(1);
            ctx.election.leaderHeartbeatTimeoutNs = TimeUnit.MINUTES.toNanos(2);
        }
    }

    private static void createAccount(final ExchangeTestCluster cluster, final long accountId) {
        try (TestSession operator = cluster.connect(cluster.operatorKey())) {
            ExchangeTestCluster.accept(operator, TestCommands.createAccount(accountId));
        }
    }
}
