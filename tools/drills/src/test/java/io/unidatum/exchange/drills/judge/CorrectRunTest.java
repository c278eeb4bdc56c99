package io.unidatum.exchange.drills.judge;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.linearizability.AccountSearch;
import io.unidatum.exchange.testing.Slow;
import io.unidatum.exchange.testing.property.Property;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks that the judge accepts correct runs, however their requests overlap. */
class CorrectRunTest {
    private static final long MAX_STEPS = 10_000_000;
    private static final Duration MAX_DURATION = Duration.ofSeconds(30);

    @Test
    void shouldFindNothingWrong() {
        Property.tries(150).check(inputs -> {
            final long seed = inputs.draw("seed", seeds());
            final int accounts = inputs.draw("accounts", integers(1, 5));
            final int overlap = inputs.draw("overlap", integers(1, 20));

            check(new RandomRun(seed, accounts, 150, overlap));
        });
    }

    @Test
    @Slow
    void shouldJudgeTwentyThousandOperationsWithinTheStepLimit() {
        check(new RandomRun(4711, 20, 20_000, 60));
    }

    private static void check(final RandomRun run) {
        final JournalOrderCheck witness = JournalOrderCheck.verify(run.operations(), run.journal());
        assertThat(witness.violations()).isEmpty();
        assertThat(AccountSearch.run(run.operations(), run.journal(), witness.effects(), MAX_STEPS, MAX_DURATION))
                .allMatch(result -> result.finding().isLinearizable());
    }
}
