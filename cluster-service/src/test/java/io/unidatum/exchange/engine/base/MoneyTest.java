package io.unidatum.exchange.engine.base;

import static io.unidatum.exchange.testing.property.Generators.integers;
import static io.unidatum.exchange.testing.property.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.property.Property;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

/** Compares the exact arithmetic with BigInteger, and checks that overflow is reported. */
class MoneyTest {
    private static final BigInteger ONE = BigInteger.valueOf(100_000_000);
    private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);

    @Test
    void shouldMultiplyExactlyOrReportOverflow() {
        Property.tries(1_000).check(inputs -> {
            final long a = inputs.draw("a", longs(0, Long.MAX_VALUE));
            final long b = inputs.draw("b", longs(0, Long.MAX_VALUE));

            assertThat(Money.multiply(a, b)).isEqualTo(orOverflow(big(a).multiply(big(b))));
            assertThat(Money.add(a, b)).isEqualTo(orOverflow(big(a).add(big(b))));
        });
    }

    @Test
    void shouldPassAnOverflowOn() {
        Property.tries(1_000).check(longs(0, Long.MAX_VALUE), a -> {
            assertThat(Money.multiply(Money.OVERFLOW, a)).isEqualTo(Money.OVERFLOW);
            assertThat(Money.add(a, Money.OVERFLOW)).isEqualTo(Money.OVERFLOW);
        });
    }

    @Test
    void shouldFindTheNotionalOfATickAndALot() {
        Property.tries(1_000).check(inputs -> {
            final long tick = inputs.draw("tick", longs(1, Long.MAX_VALUE));
            final long lot = inputs.draw("lot", longs(1, Long.MAX_VALUE));

            final BigInteger[] expected = big(tick).multiply(big(lot)).divideAndRemainder(ONE);
            assertThat(Money.notionalPerTickLot(tick, lot))
                    .isEqualTo(expected[1].signum() == 0 ? orOverflow(expected[0]) : Money.OVERFLOW);
        });
    }

    @Test
    void shouldFindTheNotionalOfRoundTicksAndLots() {
        for (int tickZeros = 0; tickZeros <= 18; tickZeros++) {
            for (int lotZeros = 0; lotZeros <= 18; lotZeros++) {
                final BigInteger tick = BigInteger.TEN.pow(tickZeros);
                final BigInteger lot = BigInteger.TEN.pow(lotZeros);
                final BigInteger[] expected = tick.multiply(lot).divideAndRemainder(ONE);
                assertThat(Money.notionalPerTickLot(tick.longValueExact(), lot.longValueExact()))
                        .isEqualTo(expected[1].signum() == 0 ? orOverflow(expected[0]) : Money.OVERFLOW);
            }
        }
    }

    @Test
    void shouldChargeTheSameForOneNotionalAsForAWholeOrder() {
        Property.tries(1_000).check(inputs -> {
            final long notional = inputs.draw("notional", longs(0, Long.MAX_VALUE));
            final int rate = inputs.draw("rate", integers(0, 100_000));

            assertThat(Money.fee(notional, rate)).isEqualTo(Money.fee(0, 0, 0, 0, notional, rate));
        });
    }

    @Test
    void shouldChargeTheHighestRateExactlyAtEveryMagnitude() {
        for (int bits = 1; bits < Long.SIZE; bits++) {
            final long notional = (1L << bits) - 1;
            final BigInteger expected =
                    big(notional).multiply(big(3)).add(big(9)).divide(BigInteger.TEN);

            assertThat(Money.fee(notional, 100_000, notional, 100_000, notional, 100_000))
                    .isEqualTo(expected.longValueExact());
        }
    }

    @Test
    void shouldRoundTheWholeFeeUp() {
        Property.tries(1_000).check(inputs -> {
            final long made = inputs.draw("made", longs(0, Long.MAX_VALUE));
            final int makerRate = inputs.draw("makerRate", integers(0, 100_000));
            final long taken = inputs.draw("taken", longs(0, Long.MAX_VALUE));
            final int takerRate = inputs.draw("takerRate", integers(0, 100_000));
            final long rest = inputs.draw("rest", longs(0, Long.MAX_VALUE));
            final int restRate = inputs.draw("restRate", integers(0, 100_000));

            final BigInteger numerator = big(made)
                    .multiply(big(makerRate))
                    .add(big(taken).multiply(big(takerRate)))
                    .add(big(rest).multiply(big(restRate)));
            final BigInteger expected =
                    numerator.add(MILLION).subtract(BigInteger.ONE).divide(MILLION);
            assertThat(Money.fee(made, makerRate, taken, takerRate, rest, restRate))
                    .isEqualTo(expected.longValueExact());
        });
    }

    @Test
    void shouldShareRoundedDown() {
        Property.tries(1_000).check(inputs -> {
            final long value = inputs.draw("value", longs(0, Long.MAX_VALUE));
            final int parts = inputs.draw("parts", integers(0, 999_999));

            assertThat(Money.share(value, parts))
                    .isEqualTo(big(value).multiply(big(parts)).divide(MILLION).longValueExact());
        });
    }

    private static BigInteger big(final long value) {
        return BigInteger.valueOf(value);
    }

    private static long orOverflow(final BigInteger value) {
        return value.bitLength() > 63 ? Money.OVERFLOW : value.longValueExact();
    }
}
