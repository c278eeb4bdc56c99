package io.unidatum.exchange.engine;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.Histories;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.ModelledExchange;
import io.unidatum.exchange.engine.fixture.RandomStep;
import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Generator;
import io.unidatum.exchange.testing.property.Property;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that the same log gives the same frames, responses and state, with or without an intermediate snapshot. */
@Slow
class DeterminismTest {
    @Test
    void shouldGoOnFromASnapshotAsIfItHadNeverStopped() {
        Property.tries(40).check(inputs -> {
            final List<RandomStep> history = inputs.draw("history", histories());
            final int cut = inputs.draw("cut", integers(0, 1000));

            final ModelledExchange original = new ModelledExchange();
            history.forEach(original::step);
            checkCut(original, cut);
        });
    }

    @Test
    void shouldGoOnFromAnOlderSnapshotAndSwitchNewerVersionsOnLater() {
        Property.tries(20).check(inputs -> {
            final List<RandomStep> before = inputs.draw("before", histories());
            final List<RandomStep> after = inputs.draw("after", histories());
            final int cut = inputs.draw("cut", integers(0, 1000));

            final ModelledExchange original = new ModelledExchange(EncodingVersions.MIN_SERVED);
            before.forEach(original::step);
            final int switched = original.log.size();
            original.switchOn(EncodingVersions.LAST);
            after.forEach(original::step);
            checkCut(original, cut * switched / original.log.size());
            checkCut(original, cut);
        });
    }

    /** Takes a snapshot after {@code cut} thousandths of the log, and replays the rest on a restored engine. */
    private static void checkCut(final ModelledExchange original, final int cut) {
        final int at = cut * original.log.size() / 1000;
        final EngineUnderTest first = new EngineUnderTest();
        replay(first, original, 0, at);
        final List<byte[]> snapshot = first.snapshot();

        final EngineUnderTest second = new EngineUnderTest();
        second.restore(snapshot);
        assertThat(second.machine.isSnapshotComplete()).isTrue();
        assertThat(second.snapshot().toArray(byte[][]::new)).isDeepEqualTo(snapshot.toArray(byte[][]::new));
        assertThat(second.machine.nextDeadline()).isEqualTo(first.machine.nextDeadline());

        replay(second, original, at, original.log.size());
        first.tape.frames.addAll(second.tape.frames);
        assertThat(first.tape.frames).isEqualTo(original.engine.tape.frames);
        assertThat(second.machine.stateHash()).isEqualTo(original.engine.machine.stateHash());
        assertThat(second.machine.chainHash()).isEqualTo(original.engine.machine.chainHash());
        assertThat(second.machine.journalPosition()).isEqualTo(original.engine.machine.journalPosition());
        Invariants.check(second.machine.state(), "restored");
    }

    @Test
    void shouldGiveTheSameFramesForTheSameLog() {
        Property.tries(20).check(histories(), history -> {
            final ModelledExchange original = new ModelledExchange();
            history.forEach(original::step);
            final EngineUnderTest again = new EngineUnderTest();
            replay(again, original, 0, original.log.size());
            assertThat(again.tape.frames).isEqualTo(original.engine.tape.frames);
            assertThat(again.machine.stateHash()).isEqualTo(original.engine.machine.stateHash());
        });
    }

    private static void replay(
            final EngineUnderTest engine, final ModelledExchange original, final int from, final int to) {
        for (int i = from; i < to; i++) {
            assertThat(engine.apply(original.log.get(i))).isEqualTo(original.responses.get(i));
        }
    }

    private static Generator<List<RandomStep>> histories() {
        return Histories.upTo(150);
    }
}
