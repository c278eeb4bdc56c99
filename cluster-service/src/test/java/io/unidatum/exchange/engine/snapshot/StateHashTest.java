package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.fixture.EngineFixture.accept;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.StepWriter;
import io.unidatum.exchange.protocol.StateHashes;
import io.unidatum.exchange.sbe.common.Side;
import org.junit.jupiter.api.Test;

class StateHashTest {
    private final EngineFixture exchange = EngineFixture.opened();

    @Test
    void shouldHashOnlyTheSummaryOfALargeState() {
        exchange.fund(1000, "1", "1000000");
        // Each order also adds a remembered request.
        for (int i = 0; i < EngineLimits.MAX_HASHED_ITEMS / 2; i++) {
            exchange.limit(1000, Side.BUY, "1", "10");
        }
        assertThat(recordHash()).contains("algorithm=" + StateHashes.SUMMARY);

        exchange.pass(60 * EngineFixture.SECOND);
        assertThat(recordHash()).contains("algorithm=" + StateHashes.WHOLE_STATE);
    }

    /**
     * Records the state hash and returns the event as text. Also checks that an engine restored from a snapshot writes
     * the same event.
     */
    private String recordHash() {
        final EngineUnderTest restored = new EngineUnderTest();
        restored.restore(exchange.snapshot());
        accept(exchange.operate(Commands::recordStateHash));
        final EngineFixture.Logged command = exchange.log.get(exchange.log.size() - 1);
        restored.apply(new StepWriter.Input(command.time(), command.key(), 0, command.message(), false));
        assertThat(restored.machine.chainHash()).isEqualTo(exchange.machine.chainHash());
        return restored.tape.take().toString();
    }
}
