package io.unidatum.exchange.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.Commands;
import io.unidatum.exchange.engine.fixture.EngineFixture;
import io.unidatum.exchange.engine.fixture.ModelledExchange;
import io.unidatum.exchange.engine.fixture.RandomStep;
import io.unidatum.exchange.engine.fixture.StepWriter;
import io.unidatum.exchange.engine.fixture.Steps;
import io.unidatum.exchange.protocol.CommandGroupWriter;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Generators;
import io.unidatum.exchange.testing.property.Property;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Compares the state machine with the reference model on groups that random histories do not produce. */
@Slow
class GroupModelTest {
    @Test
    void shouldAgreeOnGroupsThatFillSeveralFrames() {
        Property.tries(3).check(Generators.seeds(), seed -> {
            final ModelledExchange exchange = new ModelledExchange();
            final Random random = new Random(seed);
            for (int i = 0; i < 4; i++) {
                send(exchange, group(exchange, random, 256));

                assertThat(exchange.engine.machine.journalPosition()).isEqualTo(exchange.model.journalPosition());
            }
            assertThat(exchange.engine.machine.acceptedOrderCount()).isGreaterThan(50);
        });
    }

    @Test
    void shouldAgreeOnDamagedGroups() {
        Property.tries(3).check(Generators.seeds(), seed -> {
            final ModelledExchange exchange = new ModelledExchange();
            final Random random = new Random(seed);
            for (int i = 0; i < 200; i++) {
                final byte[] group = group(exchange, random, 1 + random.nextInt(3));
                group[random.nextInt(group.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));

                send(exchange, i % 5 == 0 ? Arrays.copyOf(group, 8 + random.nextInt(group.length)) : group);
            }
            assertThat(exchange.seen).containsKeys("answer NONE", "answer MALFORMED");
        });
    }

    /** Opens a new epoch, since a damaged group may have ended the last one, and returns its first group. */
    private static byte[] group(final ModelledExchange exchange, final Random random, final int count) {
        final Commands commands = new Commands();
        commands.requestId = random.nextLong();
        commands.validUntil = exchange.engine.machine.time() + 5 * EngineFixture.SECOND;
        send(exchange, commands.openSender(count));
        final CommandGroupWriter group =
                new CommandGroupWriter().begin(exchange.model.newestSender(0, 0).epoch(), 1, 1);
        final List<RandomStep> steps = Steps.random(random, count);
        for (final RandomStep step : steps) {
            final byte[] order = exchange.message(step.with(RandomStep.Kind.LIMIT, 0));
            group.add(new UnsafeBuffer(order), 0, order.length, CommandIdentity.GATEWAY_NUMBER);
        }
        final byte[] bytes = new byte[group.length()];
        group.buffer().getBytes(0, bytes);
        return bytes;
    }

    private static void send(final ModelledExchange exchange, final byte[] message) {
        exchange.apply(
                new StepWriter.Input(exchange.engine.machine.time() + 1, EngineFixture.GATEWAY, 1, message, false));
    }
}
