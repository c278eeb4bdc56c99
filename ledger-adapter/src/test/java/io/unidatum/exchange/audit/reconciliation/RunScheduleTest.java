package io.unidatum.exchange.audit.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RunScheduleTest {
    private final RunSchedule schedule = new RunSchedule(Duration.ofNanos(100));

    @Test
    void shouldRunAtFirstAndThenAfterTheInterval() {
        assertThat(schedule.isDue(1_000)).isTrue();
        schedule.ended(1_000, 0);
        assertThat(schedule.isDue(1_099)).isFalse();
        assertThat(schedule.isDue(1_100)).isTrue();
    }

    @Test
    void shouldRecheckANewDifferenceOnceImmediately() {
        schedule.ended(1_000, 1);
        assertThat(schedule.isDue(1_001)).isTrue();
        schedule.ended(1_010, 1);
        assertThat(schedule.isDue(1_011)).isFalse();
        schedule.ended(1_110, 0);
        schedule.ended(1_210, 2);
        assertThat(schedule.isDue(1_211)).isTrue();
    }
}
