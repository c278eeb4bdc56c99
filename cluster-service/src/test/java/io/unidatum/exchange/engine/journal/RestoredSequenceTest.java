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
        long lost = backup(9).limit(1001, Side.SELL, "1", "100").lastSequence();

        for (int seconds = 1; seconds <= 2; seconds++) {
            final EngineFixture restored = backup(9);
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

    @Test
    void shouldReplayOlderEncodingsAsBefore() {
        final EngineFixture exchange = backup(8);
        final long hash = exchange.machine.stateHash();

        exchange.machine.onRestored(exchange.now + EngineFixture.SECOND);

        assertThat(exchange.machine.stateHash()).isEqualTo(hash);
        assertThat(exchange.journal.take()).isEmpty();
    }

    private static EngineFixture backup(final int encodingVersion) {
        final EngineFixture exchange = EngineFixture.openedWithEverything();
        EngineFixture.accept(exchange.operate(c -> c.setEncodingVersion(encodingVersion)));
        exchange.fund(1001, "100", "1000");
        exchange.journal.take();
        return exchange;
    }
}
