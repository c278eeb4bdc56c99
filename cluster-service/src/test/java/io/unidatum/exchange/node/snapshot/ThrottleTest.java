package io.unidatum.exchange.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThrottleTest {
    private static final long SECOND_NS = 1_000_000_000;
    private static final long STEP_NS = 200_000;

    @ParameterizedTest
    @ValueSource(longs = {10_000, 10_000_000})
    void shouldAllowAQuarterOfTheTimeOfABusyOrSleepingThread(final long gapNs) {
        final Throttle throttle = new Throttle(0);
        long workedNs = 0;
        for (long nowNs = 0; nowNs < SECOND_NS; nowNs += gapNs) {
            while (throttle.isDue(nowNs)) {
                throttle.onWork(nowNs, nowNs + STEP_NS);
                nowNs += STEP_NS;
                workedNs += STEP_NS;
            }
        }

        assertThat((double) workedNs / SECOND_NS).isBetween(0.24, 0.26);
    }
}
