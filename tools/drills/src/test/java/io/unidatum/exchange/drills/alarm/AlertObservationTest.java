package io.unidatum.exchange.drills.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AlertObservationTest {
    private final AlertObservation observation = new AlertObservation("NodeDown", at(1));

    @Test
    void shouldNameTheStepThatEndedIt() {
        observation.update(true, at(8));
        observation.follow("read its log", at(10));
        observation.update(false, at(11));
        observation.update(true, at(12));
        observation.follow("start it", at(13));
        observation.update(false, at(18));
        observation.follow("go home", at(20));
        observation.update(false, at(21));

        assertThat(observation).hasToString("fired after 7 s; gone 5 s after: start it");
        assertThat(observation.isComplete()).isTrue();
    }

    @Test
    void shouldNotCountAnAlertThatClearsByItself() {
        observation.update(true, at(2));
        observation.update(false, at(3));

        assertThat(observation.isComplete()).isFalse();
    }

    @Test
    void shouldNotCountAnAlertThatFiresOnlyAfterwards() {
        observation.follow("start it", at(2));
        observation.update(true, at(3));
        observation.update(false, at(4));

        assertThat(observation).hasToString("did not fire");
    }

    private static long at(final long seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }
}
