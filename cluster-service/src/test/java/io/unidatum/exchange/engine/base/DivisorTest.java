package io.unidatum.exchange.engine.base;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.property.Property;
import org.junit.jupiter.api.Test;

/** Compares the division by multiplication with Java's operators. */
class DivisorTest {
    @Test
    void shouldAgreeWithTheOperatorsOnAndAroundMultiples() {
        Property.tries(1_000).check(inputs -> {
            final long size = Math.max(
                    1, inputs.draw("size", longs(1, Long.MAX_VALUE)) >>> inputs.draw("shift", integers(0, 62)));
            final long value = inputs.draw("value", longs());

            final Divisor divisor = new Divisor(size);
            final long multiple = value / size * size;
            final long greatest = Long.MAX_VALUE / size * size;
            for (final long each :
                    new long[] {value, multiple, multiple + 1, multiple - 1, 0, greatest, greatest + size}) {
                assertThat(divisor.divides(each)).isEqualTo(each >= 0 && each % size == 0);
                assertThat(divisor.divide(each)).isEqualTo(each / size);
            }
        });
    }
}
