package io.unidatum.exchange.engine.prefetch;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.ExchangeStateMachine;
import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.Histories;
import io.unidatum.exchange.engine.fixture.Invariants;
import io.unidatum.exchange.engine.fixture.ModelledExchange;
import io.unidatum.exchange.engine.fixture.RandomStep;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Generator;
import io.unidatum.exchange.testing.property.Property;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Checks that prefetch hints never affect the result, even if they are wrong or malformed. */
class LookaheadTest {
    private static final int[] LENGTHS = {Integer.MIN_VALUE, -1, 0, 1, 7, 8, 55, 56, 57, 100, 170, Integer.MAX_VALUE};

    @Test
    @Slow
    void shouldDoTheSameWithHintsThatComeTrue() {
        Property.tries(30).check(inputs -> {
            final List<RandomStep> history = inputs.draw("history", histories());
            final long seed = inputs.draw("seed", seeds());

            final ModelledExchange original = new ModelledExchange();
            history.forEach(original::step);
            final Random random = new Random(seed);
            final EngineUnderTest engine = engine(random);
            int expected = 0;
            for (int i = 0; i < original.log.size(); i++) {
                if (i >= expected) {
                    expected = Math.min(original.log.size(), i + 1 + random.nextInt(ExpectedCommands.SIZE + 5));
                    for (int next = i; next < expected; next++) {
                        expect(engine.machine, original.log.get(next).message());
                    }
                    engine.machine.prepare();
                }
                assertThat(engine.apply(original.log.get(i))).isEqualTo(original.responses.get(i));
            }
            check(engine, original);
        });
    }

    @Test
    @Slow
    void shouldDoTheSameWithHintsThatDoNot() {
        Property.tries(30).check(inputs -> {
            final List<RandomStep> history = inputs.draw("history", histories());
            final long seed = inputs.draw("seed", seeds());

            final ModelledExchange original = new ModelledExchange();
            history.forEach(original::step);
            final Random random = new Random(seed);
            final EngineUnderTest engine = engine(random);
            for (int i = 0; i < original.log.size(); i++) {
                for (int hints = random.nextInt(4); hints > 0; hints--) {
                    expectNonsense(engine.machine, original, random);
                }
                if (random.nextInt(3) == 0) {
                    engine.machine.prepare();
                }
                assertThat(engine.apply(original.log.get(i))).isEqualTo(original.responses.get(i));
            }
            check(engine, original);
        });
    }

    @Test
    void shouldTakeNoMoreThanAGroup() {
        Property.tries(50).check(seeds(), seed -> {
            final Random random = new Random(seed);
            final EngineUnderTest engine = engine(random);
            final byte[] bytes = new byte[200];
            for (int i = 1; i <= 2 * ExpectedCommands.SIZE; i++) {
                random.nextBytes(bytes);
                assertThat(engine.machine.expect(new UnsafeBuffer(bytes), 0, bytes.length))
                        .isEqualTo(i < ExpectedCommands.SIZE);
            }
            engine.machine.prepare();
            assertThat(engine.machine.expect(new UnsafeBuffer(bytes), 0, bytes.length))
                    .isTrue();
        });
    }

    private static EngineUnderTest engine(final Random random) {
        final EngineUnderTest engine = new EngineUnderTest();
        if (random.nextInt(4) != 0) {
            engine.machine.lookahead().assumeLarge();
        }
        return engine;
    }

    private static void expect(final ExchangeStateMachine machine, final byte[] message) {
        if (message != null) {
            machine.expect(new UnsafeBuffer(message), 0, message.length);
        }
    }

    /**
     * Passes a bogus hint: a command from the history, usually corrupted, or random bytes. Its bounds are often wrong
     * too.
     */
    private static void expectNonsense(
            final ExchangeStateMachine machine, final ModelledExchange original, final Random random) {
        byte[] message = original.log.get(random.nextInt(original.log.size())).message();
        if (message == null || random.nextInt(4) == 0) {
            message = new byte[random.nextInt(300)];
            random.nextBytes(message);
        } else {
            message = Arrays.copyOf(message, random.nextInt(3) == 0 ? random.nextInt(200) : message.length);
            for (int i = random.nextInt(5); i > 0 && message.length > 0; i--) {
                message[random.nextInt(message.length)] = (byte) random.nextInt();
            }
        }
        final int offset = random.nextInt(5) == 0 ? random.nextInt(400) - 100 : 0;
        final int length = random.nextInt(5) == 0 ? LENGTHS[random.nextInt(LENGTHS.length)] : message.length;
        machine.expect(new UnsafeBuffer(message), offset, length);
    }

    private static void check(final EngineUnderTest engine, final ModelledExchange original) {
        assertThat(engine.tape.frames).isEqualTo(original.engine.tape.frames);
        assertThat(engine.machine.stateHash()).isEqualTo(original.engine.machine.stateHash());
        assertThat(engine.machine.chainHash()).isEqualTo(original.engine.machine.chainHash());
        Invariants.check(engine.machine.state(), "with hints");
    }

    private static Generator<List<RandomStep>> histories() {
        return Histories.upTo(150);
    }
}
