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
import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.HighResolutionClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks a node whose stored time is ahead of its clock. */
@Timeout(60)
@Slow
class TimeAheadTest {
    private static final long ONE = 100_000_000L;

    @RegisterExtension
    final LoggedErrors errors = new LoggedErrors();

    private final AtomicLong offsetNs = new AtomicLong();

    @Test
    void shouldEndAHaltByItsTimerAfterARestartFromASnapshot() {
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(
                1,
                ctx -> ctx.clock =
                        new SlewedClock(() -> HighResolutionClock.epochNanos() + offsetNs.get(), System::nanoTime))) {
            cluster.bootstrap(1);
            cluster.takeSnapshot();
            final long storedNs = cluster.node(0).facts().clusterTime();
            cluster.stop(0);
            offsetNs.set(-TimeUnit.HOURS.toNanos(8));
            cluster.start(0);
            cluster.awaitLeader();

            try (TestSession operator = cluster.connect(cluster.operatorKey())) {
                final long durationNs = TimeUnit.MILLISECONDS.toNanos(300);
                final long halt = accept(
                                operator,
                                TestCommands.setInstrumentStatus(DEC_USD, InstrumentStatus.HALTED, durationNs))
                        .lastSequence();
                await("the end of the halt", () -> cluster.node(0).facts().lastSequence() > halt);
            }
            try (TestSession gateway = cluster.connect(cluster.gatewayKey())) {
                assertThat(accept(gateway, TestCommands.limitOrder(FIRST_ACCOUNT, DEC_USD, Side.SELL, 100 * ONE, ONE))
                                .time())
                        .isGreaterThan(storedNs);
            }
        }
    }
}
