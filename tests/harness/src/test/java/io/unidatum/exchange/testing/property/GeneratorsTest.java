package io.unidatum.exchange.testing.property;

import static io.unidatum.exchange.testing.property.Generators.booleans;
import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.longs;
import static io.unidatum.exchange.testing.property.Generators.oneOf;
import static io.unidatum.exchange.testing.property.Generators.weighted;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratorsTest {
    @ParameterizedTest
    @CsvSource({
        "-9223372036854775808, 9223372036854775807",
        "-9223372036854775808, 1000",
        "9223372036854775757, 9223372036854775807",
        "-300000, -7",
        "0, 1"
    })
    void shouldReachBothLimitsAndNeverExceedThem(final long min, final long max) {
        assertThat(sample(longs(min, max)))
                .contains(min, min + 1, max - 1, max)
                .allMatch(value -> min <= value && value <= max);
    }

    @Test
    void shouldCoverEveryOrderOfMagnitude() {
        assertThat(Set.copyOf(sample(longs(0, Long.MAX_VALUE).map(Long::numberOfLeadingZeros))))
                .hasSize(Long.SIZE);
    }

    @Test
    void shouldCombineEdgeCases() {
        final Generator<Long> amounts = longs(0, Long.MAX_VALUE);
        final Generator<List<Long>> pairs = choices -> List.of(amounts.next(choices), amounts.next(choices));

        assertThat(sample(pairs)).contains(List.of(Long.MAX_VALUE, Long.MAX_VALUE), List.of(0L, Long.MAX_VALUE));
    }

    @Test
    void shouldSpreadTheSizesOfListsEvenly() {
        final List<Integer> sizes = sample(booleans().list(0, 300).map(List::size));

        assertThat(sizes).contains(0, 1, 300).allMatch(size -> size <= 300);
        assertThat(sizes.stream().filter(size -> size > 150).count()).isBetween(900L, 1_100L);
    }

    @Test
    void shouldSelectByWeight() {
        final List<String> values = sample(weighted(List.of(Map.entry("common", 9), Map.entry("rare", 1))));

        assertThat(Collections.frequency(values, "rare")).isBetween(150, 250);
    }

    @Test
    void shouldUseEveryAlternative() {
        assertThat(sample(oneOf(List.of(integers(1, 2), integers(8, 9))))).containsOnly(1, 2, 8, 9);
    }

    private static <T> List<T> sample(final Generator<T> generator) {
        final List<T> values = new ArrayList<>();
        new Property(2_000, 42, "test").check(generator, values::add);
        return values;
    }
}
