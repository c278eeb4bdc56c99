package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.archive.checksum.Checksum;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.node.archive.FrameChecksum;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Delays every log and journal write on one node. Orders must still be accepted, with no election and no data loss. */
@Timeout(120)
@Slow
class SlowDiskTest {
    private static final int NONE = -1;
    private static final int ORDERS = 50;
    private static final long WRITE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long ONE = 100_000_000L;

    private final AtomicInteger slowWrites = new AtomicInteger();
    private volatile int slowMember = NONE;
    private ExchangeTestCluster cluster;

    @BeforeEach
    void launch() {
        cluster = ExchangeTestCluster.launch(3, ctx -> ctx.recordChecksum = disk(ctx.memberId));
        cluster.bootstrap(2);
    }

    @AfterEach
    void close() {
        slowMember = NONE;
        cluster.close();
    }

    @Test
    void shouldTradeOnWhenAFollowersDiskIsSlow() {
        tradeWithSlowDiskOf((cluster.awaitLeader() + 1) % cluster.size());
    }

    @Test
    void shouldTradeOnWhenTheLeadersDiskIsSlow() {
        tradeWithSlowDiskOf(cluster.awaitLeader());
    }

    private void tradeWithSlowDiskOf(final int member) {
        final int leader = cluster.awaitLeader();
        final Object elections = cluster.node(leader).health().toMap().get("elections");
        slowMember = member;
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            for (int i = 0; i < ORDERS; i++) {
                final Side side = i % 2 == 0 ? Side.BUY : Side.SELL;
                accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT + i % 2, DEC_USD, side, ONE, ONE / 100));
            }
        }
        // A follower may write after the responses have arrived, because the other two members form a quorum.
        ExchangeTestCluster.await("a write to the slow disk", () -> slowWrites.get() > 0);
        assertThat(cluster.awaitLeader()).isEqualTo(leader);
        assertThat(cluster.node(leader).health().toMap()).containsEntry("elections", elections);

        slowMember = NONE;
        cluster.awaitSameJournals();
        assertThat(cluster.journal(member)).isEqualTo(cluster.journal((member + 1) % cluster.size()));
    }

    private Checksum disk(final int member) {
        final Checksum checksum = new FrameChecksum();
        return (address, offset, length) -> {
            if (member == slowMember) {
                slowWrites.incrementAndGet();
                LockSupport.parkNanos(WRITE_NS);
            }
            return checksum.compute(address, offset, length);
        };
    }
}
