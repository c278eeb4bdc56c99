package io.unidatum.exchange.runtime.duty;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PauseDetectorTest {
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

    private long nowNs = -5_000 * MILLI;
    private final PauseDetector pauses = new PauseDetector(() -> nowNs);

    @Test
    void shouldReportAPauseOnceAndRecoverForTwiceItsLengthUpToTenSeconds() {
        for (final long pauseMs : new long[] {2_000, 60_000}) {
            run(1_000);
            nowNs += pauseMs * MILLI;
            assertThat(pauses.isRecovering()).as("before the overdue tick").isTrue();

            assertThat(pauses.tick(0)).isEqualTo(pauseMs * MILLI);
            assertThat(pauses.tick(0)).isZero();
            run(Math.min(2 * pauseMs, 10_000) - 100);
            assertThat(pauses.isRecovering()).isTrue();
            run(100);
            assertThat(pauses.isRecovering()).isFalse();
        }
    }

    @Test
    void shouldClaimNoPollUntilTheSecondTickAfterAPause() {
        run(1_000);
        final long beforeNs = nowNs;
        nowNs += 300 * MILLI;

        pauses.tick(0);
        assertThat(pauses.polledSinceNs()).isEqualTo(beforeNs);
        run(50);
        assertThat(pauses.polledSinceNs()).isEqualTo(beforeNs + 300 * MILLI);
    }

    @Test
    void shouldSettleTwoSecondsBackHoweverOftenTheThreadTicks() {
        run(60_000);

        assertThat(pauses.settled()).isEqualTo(new PauseDetector.Reading(nowNs - 2_000 * MILLI, 0));
    }

    private void run(final long durationMs) {
        for (long elapsed = 0; elapsed < durationMs; elapsed += 10) {
            nowNs += 10 * MILLI;
            assertThat(pauses.tick(0)).isZero();
        }
    }
}
