package io.unidatum.exchange.cli.operator.admin.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.fixtures.cluster.ExchangeTestCluster;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.runtime.time.SlewedClock;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.testing.Slow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.HighResolutionClock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class OperatorClientTest {
    private final AtomicLong offsetNs = new AtomicLong();

    @ParameterizedTest
    @ValueSource(longs = {-300, 300})
    void shouldHaveItsFirstCommandAcceptedWhenTheExchangesTimeIsFarFromItsClock(final long aheadSeconds) {
        offsetNs.set(TimeUnit.SECONDS.toNanos(aheadSeconds));
        try (ExchangeTestCluster cluster = ExchangeTestCluster.launch(
                        1,
                        ctx -> ctx.clock = new SlewedClock(
                                () -> HighResolutionClock.epochNanos() + offsetNs.get(), System::nanoTime));
                OperatorClient client = OperatorClient.connect(
                        cluster.operatorKey(), cluster.members(), "127.0.0.1", TimeUnit.MINUTES.toNanos(1))) {
            final AdminRequest genesis = commands -> Hash256.put(
                    commands.genesis().clusterName("test").operatorKey(),
                    cluster.operatorKey().publicKey());

            assertThat(client.atAnyVersion().send(genesis).join().rejectReason())
                    .isEqualTo(RejectReason.NONE);
        }
    }
}
