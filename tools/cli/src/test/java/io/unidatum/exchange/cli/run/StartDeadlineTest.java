package io.unidatum.exchange.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StartDeadlineTest {
    private long nowNs;
    private long sequence;
    private final StartDeadline deadline = new StartDeadline(Duration.ofSeconds(100), () -> sequence, () -> nowNs);

    @Test
    void shouldWaitWhileTheReplayAdvancesOrProcessesBecomeReady() {
        for (int minute = 1; minute <= 10; minute++) {
            assertThat(isLateAfterAMinuteAt(minute)).isFalse();
        }
        assertThat(isLateAfterAMinuteAt(0)).isFalse();
        deadline.onProgress();
        assertThat(isLateAfterAMinuteAt(0)).isFalse();
        assertThat(isLateAfterAMinuteAt(0)).isTrue();
    }

    @Test
    void shouldGiveUpOnANodeThatRepeatsItsReplay() {
        assertThat(isLateAfterAMinuteAt(900)).isFalse();
        assertThat(isLateAfterAMinuteAt(300)).isFalse();
        assertThat(isLateAfterAMinuteAt(900)).isTrue();
    }

    private boolean isLateAfterAMinuteAt(final long replayed) {
        nowNs += TimeUnit.MINUTES.toNanos(1);
        sequence = replayed;
        return deadline.hasPassed();
    }
}
