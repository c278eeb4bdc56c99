package io.unidatum.exchange.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.Response;
import io.unidatum.exchange.sbe.common.Side;
import org.junit.jupiter.api.Test;

/**
 * Checks that a restored exchange never reuses an event sequence, because sequences identify webhooks, transfers and
 * executions.
 */
class RestoredSequenceTest {
    @Test
    void shouldContinueAboveTheLostEventsEachTimeTheSameStateIsRestored() {
        long lost = backup().limit(1001, Side.SELL, "1", "100").lastSequence();

        for (int seconds = 1; seconds <= 2; seconds++) {
            final EngineFixture restored = backup();
            restored.now += seconds * EngineFixture.SECOND;
            restored.machine.onRestored(restored.now);
            restored.machine.onNewTerm(restored.now);
            final long gapEnd = restored.machine.lastSequence();
            final Response order = restored.limit(1001, Side.SELL, "1", "100");

            assertThat(gapEnd).isGreaterThan(lost).isLessThan(1L << 52);
            assertThat(order.firstSequence()).isEqualTo(gapEnd + 1);
            lost = order.lastSequence();
        }
    }

    private static EngineFixture backup() {
        final EngineFixture exchange = EngineFixture.opened();
        exchange.fund(1001, "100", "1000");
        exchange.journal.take();
        return exchange;
    }
}
