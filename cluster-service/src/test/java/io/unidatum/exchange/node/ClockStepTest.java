package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.runtime.time.SlewedClock;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import org.agrona.concurrent.HighResolutionClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks that a step of a host's clock closes no session, and causes no election unless the leader's is wrong. */
@Timeout(60)
@Slow
class ClockStepTest {
    private static final long ONE = 100_000_000L;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    private final AtomicLongArray steps = new AtomicLongArray(3);
    private ExchangeTestCluster cluster;

    @BeforeEach
    void launch() {
        cluster = ExchangeTestCluster.launch(
                3,
                ctx -> ctx.clock = new SlewedClock(
                        () -> HighResolutionClock.epochNanos() + steps.get(ctx.memberId), System::nanoTime));
        cluster.bootstrap(1);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldChangeTheLeaderOnlyIfItsOwnClockIsWrong() {
        final int leader = cluster.awaitLeader();
        final int follower = (leader + 1) % cluster.size();
        final long term = cluster.node(leader).facts().term();
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            setClock(follower, 15 * SECOND, "WRONG");
            assertThat(cluster.node(follower).health().diagnosis().message()).contains("cannot lead");
            trade(gateway);
            setClock(follower, 0, "CONFIRMED");
            trade(gateway);
            assertThat(cluster.node(leader).facts().term()).isEqualTo(term);

            setClock(leader, TimeUnit.HOURS.toNanos(8), "WRONG");
            await("a hand-over", () -> cluster.awaitLeader() != leader);
            trade(gateway);
            assertThat(cluster.node(cluster.awaitLeader()).facts().clusterTime())
                    .isLessThan(HighResolutionClock.epochNanos() + 60 * SECOND);
        }
    }

    private void setClock(final int member, final long offsetNs, final String verdict) {
        steps.set(member, offsetNs);
        await(
                "the verdict " + verdict,
                () -> verdict.equals(cluster.node(member).health().flow().clock()));
    }

    private void trade(final TestSession gateway) {
        final long order = accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, ONE))
                .orderId();
        accept(gateway, TestCommands.cancelOrder(FIRST_ACCOUNT, order));
    }
}
