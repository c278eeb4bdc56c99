package io.unidatum.exchange.testing.property;

import static io.unidatum.exchange.testing.property.Generators.byteArrays;
import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.longs;
import static io.unidatum.exchange.testing.property.Generators.seeds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.opentest4j.TestAbortedException;

class PropertyTest {
    private final Property property = new Property(1_000, 42, "test");

    @Test
    void shouldDeriveTheInputsFromTheSeedAndTheName() {
        assertThat(inputsOf(new Property(50, 7, "a")))
                .hasSize(50)
                .isEqualTo(inputsOf(new Property(50, 7, "a")))
                .isNotEqualTo(inputsOf(new Property(50, 8, "a")))
                .isNotEqualTo(inputsOf(new Property(50, 7, "b")));
    }

    @Test
    void shouldReportTheSeedAndTheSmallestNumbersThatFail() {
        final ThrowingConsumer<Inputs> failing = inputs -> {
            final long high = inputs.draw("high", longs());
            final long low = inputs.draw("low", longs());
            assertFalse(high >= 12_345 && low <= -678, "the reason");
        };

        assertThatThrownBy(() -> property.check(failing))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("SEED=42", "high = 12345\n", "low = -678\n", "the reason");
    }

    @Test
    void shouldShrinkHistoriesToTheStepsThatMatter() {
        final ThrowingConsumer<Inputs> failing = inputs -> {
            final List<Integer> before = inputs.draw("before", integers(0, 99).list(0, 300));
            final List<Integer> after = inputs.draw("after", integers(0, 99).list(0, 300));
            assertFalse(before.contains(70) && before.indexOf(70) < before.lastIndexOf(3) && after.contains(9));
        };

        assertThatThrownBy(() -> property.check(failing)).hasMessageContainingAll("before = [70, 3]", "after = [9]");
    }

    @Test
    void shouldShrinkNestedLists() {
        final Generator<List<List<Integer>>> batches =
                integers(0, 99).list(0, 9).list(0, 9);
        final ThrowingConsumer<List<List<Integer>>> failing =
                all -> all.forEach(batch -> assertFalse(batch.contains(50)));

        assertThatThrownBy(() -> property.check(batches, failing)).hasMessageContaining("input = [[50]]");
    }

    @Test
    void shouldKeepShrunkValuesWithinTheirLimits() {
        assertThatThrownBy(() -> property.check(integers(5, 99).list(3, 50), list -> fail()))
                .hasMessageContaining("input = [5, 5, 5]");
        assertThatThrownBy(() -> property.check(byteArrays(2, 50), bytes -> fail()))
                .hasMessageContaining("input = [0, 0]");
    }

    @Test
    void shouldNotShrinkToAnotherError() {
        final ThrowingConsumer<Inputs> failing = inputs -> {
            if (inputs.draw("n", longs()) >= 100) {
                throw new IOException();
            }
            fail();
        };

        assertThat(shrink(failing, 5_000, Duration.ofMinutes(1))).contains("n = 100\n");
    }

    @Test
    void shouldStopShrinkingAtTheTimeLimit() {
        assertThat(shrink(inputs -> fail("at " + inputs.draw("n", longs())), 5_000, Duration.ZERO))
                .contains("n = 5000\n");
    }

    @Test
    void shouldNotShrinkSeeds() {
        assertThat(shrink(inputs -> fail("at " + inputs.draw("n", seeds())), 5_000, Duration.ofMinutes(1)))
                .contains("n = 5000\n");
    }

    @Test
    void shouldLetAnAssumptionSkipTheTest() {
        assertThatThrownBy(() -> property.check(inputs -> Assumptions.abort()))
                .isInstanceOf(TestAbortedException.class);
    }

    @Test
    void shouldUseAFixedSeedUnlessAnotherIsSet() {
        assertThat(Seeds.parse(null)).isEqualTo(Seeds.parse("")).isEqualTo(1);
        assertThat(Seeds.parse("-17")).isEqualTo(-17);
        assertThat(Seeds.parse("random")).isNotNegative();
        assertThatThrownBy(() -> Seeds.parse("x")).hasMessage("SEED=x must be a whole number or 'random'");
    }

    private static String shrink(final ThrowingConsumer<Inputs> failing, final long value, final Duration timeLimit) {
        final Counterexample original = Counterexample.attempt(failing, Choices.replaying(List.of(value)))
                .orElseThrow();
        return new Shrinker(failing, original, timeLimit).shrink().inputs().toString();
    }

    private static List<Long> inputsOf(final Property property) {
        final List<Long> values = new ArrayList<>();
        property.check(longs(), values::add);
        return values;
    }
}
