package io.unidatum.exchange.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.client.ClusterException;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.runtime.health.HealthStatus;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The heartbeat timeout is very long here, so a failover proves that the leader's process exit was detected. */
class LeaderLossTest {
    private static final long HEARTBEAT_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);

    @Test
    @Timeout(60)
    void shouldElectWithoutWaitingForHeartbeatsWhenTheLeadersProcessEnds() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(3, ctx -> {
            ctx.election.leaderHeartbeatTimeoutNs = HEARTBEAT_TIMEOUT_NS;
            ctx.election.startupCanvassTimeoutNs = 2 * HEARTBEAT_TIMEOUT_NS;
        })) {
            cluster.bootstrap(1);
            final int first = cluster.awaitLeader();
            final int survivor = (first + 1) % 3;
            final long elections = elections(cluster, survivor);

            final ExchangeNode dead = cluster.node(first);
            final long electionsOfDead = elections(cluster, first);

            cluster.abort(first);
            final int second = cluster.awaitLeader();
            assertThat(second).isNotEqualTo(first);
            assertThat(dead.health().toMap())
                    .as("a dead member takes no part in the election")
                    .containsEntry("elections", electionsOfDead);
            assertThat(elections(cluster, survivor)).isEqualTo(elections + 1);

            cluster.start(first);
            cluster.awaitSameJournals();
            cluster.abort(second);
            final int third = cluster.awaitLeader();
            assertThat(third).isNotEqualTo(second);
            cluster.start(second);
            cluster.awaitSameJournals();
            assertThat(cluster.journal(second)).isEqualTo(cluster.journal(third));
        }
    }

    /**
     * The candidate that the member voted for may have won, so the member must not help the old leader to commit
     * entries.
     */
    @Test
    @Slow
    void shouldElectAgainBeforeAMemberTakesPartThatHasVotedInALaterTerm() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(3)) {
            cluster.bootstrap(1);
            final int leader = cluster.awaitLeader();
            final int voter = (leader + 1) % 3;
            final long votedTerm = cluster.node(leader).facts().term() + 3;
            restartWithVote(cluster, voter, votedTerm);
            ExchangeTestCluster.await(
                    "the member to take part",
                    () -> cluster.node(voter).health().status() == HealthStatus.UP);

            assertThat(cluster.node(voter).facts().term()).isGreaterThanOrEqualTo(votedTerm);
            cluster.awaitSameJournals();
        }
    }

    @Test
    @Slow
    void shouldEndAConnectAttemptThatAnElectionInterrupts() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(3);
                TestSession session = cluster.session(cluster.gatewayKey(), signature -> {
                    causeElection(cluster);
                    return signature;
                })) {
            assertThatThrownBy(() -> session.connectOnce(TimeUnit.SECONDS.toNanos(40)))
                    .isInstanceOf(ClusterException.class);
        }
    }

    private static void causeElection(final ExchangeTestCluster cluster) {
        cluster.awaitSameJournals();
        final int leader = cluster.awaitLeader();
        restartWithVote(cluster, (leader + 1) % 3, cluster.node(leader).facts().term() + 1);
        cluster.awaitSameJournals();
    }

    private static void restartWithVote(final ExchangeTestCluster cluster, final int memberId, final long term) {
        cluster.stop(memberId);
        try (NodeStateFile state =
                new NodeStateFile(cluster.dataDir(memberId).resolve("cluster").toFile(), false, 0)) {
            state.updateCandidateTermId(term, 0, 0);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        cluster.start(memberId);
    }

    private static long elections(final ExchangeTestCluster cluster, final int memberId) {
        return ((Number) cluster.node(memberId).health().toMap().get("elections")).longValue();
    }
}
