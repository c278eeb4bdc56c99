package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.engine.fixture.EngineUnderTest;
import io.unidatum.exchange.engine.fixture.ModelledExchange;
import io.unidatum.exchange.engine.fixture.RandomStep;
import io.unidatum.exchange.engine.fixture.RandomStep.Kind;
import io.unidatum.exchange.engine.fixture.Steps;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks {@code StopLossInvariant} over random histories in which exit orders, halts and auctions are frequent. */
@Slow
class StopLossHistoryTest {
    private static final int LENGTH = 200;
    private static final int STEPS_PER_SNAPSHOT = 20;
    private static final List<Kind> FREQUENT = List.of(
            Kind.LIST,
            Kind.LIST,
            Kind.LIST,
            Kind.LIST,
            Kind.LIMIT,
            Kind.LIMIT,
            Kind.LIMIT,
            Kind.MARKET,
            Kind.STOP,
            Kind.OCO,
            Kind.AMEND,
            Kind.AMEND_STOP,
            Kind.STATUS,
            Kind.RULES);

    @Test
    void shouldCoverWhatIsUnsoldAfterEveryCommand() {
        Property.tries(15).check(seeds(), seed -> run(new ModelledExchange(), new Random(seed)));
    }

    /** The seeds are fixed, since this tests the generator. */
    @Test
    void shouldBringStopLossesIntoEverySituation() {
        final Set<String> missing = new HashSet<>(List.of(
                "WAITING",
                "TRIGGERED",
                "INTERRUPTED",
                "STANDBY",
                "BOOK",
                "amended",
                "filled",
                "filled in an auction",
                "after a partial take profit"));
        for (int seed = 0; seed < 50 && !missing.isEmpty(); seed++) {
            final ModelledExchange exchange = new ModelledExchange();
            run(exchange, new Random(seed));
            missing.removeIf(situation -> exchange.seen.containsKey("stop-loss " + situation));
        }
        assertThat(missing).isEmpty();
    }

    /** A second engine, restored from a snapshot every few steps, must write the same journal. */
    private static void run(final ModelledExchange exchange, final Random random) {
        for (int done = 0; done < LENGTH; done += STEPS_PER_SNAPSHOT) {
            final EngineUnderTest restored = new EngineUnderTest();
            restored.restore(exchange.engine.snapshot());
            for (final RandomStep step : Steps.random(random, STEPS_PER_SNAPSHOT)) {
                exchange.step(random.nextInt(3) == 0 ? step : aboutExits(step, random));
                restored.apply(exchange.log.get(exchange.log.size() - 1));
            }
            assertThat(restored.machine.stateHash()).isEqualTo(exchange.engine.machine.stateHash());
        }
    }

    private static RandomStep aboutExits(final RandomStep step, final Random random) {
        final Kind kind = FREQUENT.get(random.nextInt(FREQUENT.size()));
        // When c % 4 is 2, an amendment leaves the quantity unchanged, which is required for a linked exit order.
        final int c = kind == Kind.AMEND || kind == Kind.AMEND_STOP ? step.c() / 4 * 4 + 2 : step.c();
        return new RandomStep(kind, step.account(), 1, step.buy(), step.a(), step.b(), c, step.d());
    }
}
