package io.unidatum.exchange.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SlewedClockTest {
    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private long wall = 1_700_000_000L * SECOND;
    private long ticks = -5;
    private final SlewedClock clock = new SlewedClock(() -> wall, () -> ticks);

    @Test
    void shouldFollowTheSystemClockWhileItIsNotSet() {
        for (int i = 0; i < 1_000; i++) {
            pass(MS);
            assertThat(clock.time()).isEqualTo(wall);
        }
    }

    @Test
    void shouldMakeUpForAStepForwardsInSixteenTimesItsLength() {
        wall += 2 * SECOND;
        assertThat(timeToAgree()).isBetween(31 * SECOND, 34 * SECOND);
    }

    @Test
    void shouldNeverGoBackwardsWhenTheSystemsClockIsSetBack() {
        wall -= 4 * SECOND;
        assertThat(timeToAgree()).isBetween(62 * SECOND, 67 * SECOND);
    }

    /**
     * Advances time until the clock agrees with the wall clock, and returns the elapsed time in ns. Also checks that
     * the clock's rate stays within 10 % of normal.
     */
    private long timeToAgree() {
        long passed = 0;
        long last = clock.time();
        while (Math.abs(clock.time() - wall) > MS) {
            pass(10 * MS);
            passed += 10 * MS;
            final long now = clock.time();
            assertThat(now - last).isBetween(9 * MS, 11 * MS);
            last = now;
        }
        return passed;
    }

    private void pass(final long ns) {
        wall += ns;
        ticks += ns;
    }
}
