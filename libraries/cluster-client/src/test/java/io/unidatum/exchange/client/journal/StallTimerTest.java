package io.unidatum.exchange.client.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StallTimerTest {
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final StallTimer timer = new StallTimer(100 * STEP_NS, 0);

    @Test
    void shouldCountOnlyTheTimeSinceTheLastProgress() {
        for (int step = 1; step <= 1_000; step++) {
            assertThat(timer.isStalled(Math.min(step / 90, 10), step * STEP_NS)).isFalse();
        }
        assertThat(timer.isStalled(10, 1_001 * STEP_NS)).isTrue();
    }

    @Test
    void shouldNotBlameThePeerForAPauseOfThisProcess() {
        assertThat(timer.isStalled(0, TimeUnit.MINUTES.toNanos(1))).isFalse();
    }
}
