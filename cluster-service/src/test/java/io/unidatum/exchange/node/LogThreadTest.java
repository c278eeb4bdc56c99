package io.unidatum.exchange.node;

import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.DEC_USD;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.FIRST_ACCOUNT;
import static io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster.accept;

import io.aeron.archive.checksum.Checksum;
import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.fixtures.cluster.TestCommands;
import io.unidatum.exchange.fixtures.cluster.TestSession;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The Raft log is written and flushed while the archive's thread is busy with something else. */
@Timeout(120)
@Slow
class LogThreadTest {
    private static final long ONE = 100_000_000L;

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private volatile boolean isHolding;
    private volatile boolean isArchiveHeld;

    @ParameterizedTest
    @EnumSource(names = {"ADAPTIVE", "BACKOFF"})
    void shouldAcceptAnOrderWhileTheArchiveIsStillWritingTheJournal(final IdleStrategies idleStrategy) {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(1, ctx -> {
            ctx.fileSyncLevel = 1;
            ctx.idleStrategy = idleStrategy;
            ctx.recordChecksum = holdingTheArchive(ctx.recordChecksum);
        })) {
            cluster.bootstrap(1);
            try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                isHolding = true;
                accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.BUY, ONE, ONE / 100));
                ExchangeTestCluster.await("a write to the journal", () -> isArchiveHeld);

                accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.BUY, ONE, ONE / 100));
            } finally {
                released.complete(null);
            }
        }
    }

    private Checksum holdingTheArchive(final Checksum checksum) {
        return (address, offset, length) -> {
            if (isHolding && Thread.currentThread().getName().equals("archive-conductor")) {
                isArchiveHeld = true;
                released.join();
            }
            return checksum.compute(address, offset, length);
        };
    }
}
