package io.unidatum.exchange.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.archive.checksum.Checksum;
import io.aeron.cluster.ElectionState;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The only follower of a new leader has missed a whole term, and takes longer than the heartbeat timeout to copy it.
 * Its archive then reports the end of the replication before the end of the recording.
 */
@Slow
@Timeout(180)
class LongReplicationTest {
    private static final int COMMANDS = 30_000;
    private static final int FRAMES_PER_PAUSE = 500;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(60);

    private final AtomicInteger copiedFrames = new AtomicInteger();
    private volatile ExchangeNode follower;
    private volatile int followerId = -1;

    @Test
    void shouldCopyAMissedTermOnlyOnce() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(3, this::configure)) {
            cluster.bootstrap(1);
            cluster.awaitSameJournals();
            followerId = cluster.awaitLeader();
            cluster.abort(followerId);
            final int secondLeader = cluster.awaitLeader();
            fillLog(cluster);
            cluster.awaitSameJournals();
            cluster.abort(secondLeader);

            cluster.start(followerId);
            follower = cluster.node(followerId);
            cluster.awaitLeader();
            cluster.awaitSameJournals();

            assertThat(copiedFrames.get()).isBetween(COMMANDS / 2, COMMANDS * 3 / 2);
        }
    }

    private void configure(final ExchangeNodeContext ctx) {
        // Sync level 1 gives the archive its own thread, as in a durable deployment.
        ctx.fileSyncLevel = 1;
        if (ctx.memberId == followerId) {
            final Checksum checksum = ctx.recordChecksum;
            ctx.recordChecksum = (address, offset, length) -> {
                if (isCopying() && copiedFrames.incrementAndGet() % FRAMES_PER_PAUSE == 0) {
                    LockSupport.parkNanos(PAUSE_NS);
                }
                return checksum.compute(address, offset, length);
            };
        }
    }

    private boolean isCopying() {
        return follower != null && ElectionState.FOLLOWER_LOG_REPLICATION.name().equals(follower.electionState());
    }

    private static void fillLog(final ExchangeTestCluster cluster) {
        try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
            for (int i = 1; i <= COMMANDS; i++) {
                // An invalid order is logged like any other command.
                final TestCommands.Command order = TestCommands.limitOrder(
                        ExchangeTestCluster.FIRST_ACCOUNT, ExchangeTestCluster.DEC_USD, Side.BUY, 0, 0);
                if (i % 100 == 0 || !gateway.offer(order)) {
                    gateway.send(order);
                }
            }
        }
    }
}
