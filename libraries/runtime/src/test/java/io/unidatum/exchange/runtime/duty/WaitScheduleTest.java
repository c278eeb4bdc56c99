package io.unidatum.exchange.runtime.duty;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WaitScheduleTest {
    private static final long MS = 1_000_000;

    private final WaitSchedule schedule = new WaitSchedule(50, 0);
    private long nowNs;

    @Test
    void shouldLengthenItsWaitsUpToTheLimit() {
        assertThat(schedule.timeoutMs(0)).isOne();
        assertThat(schedule.timeoutMs(3 * MS)).isEqualTo(6);
        assertThat(schedule.timeoutMs(9 * MS)).isEqualTo(10);
        assertThat(schedule.timeoutMs(100 * MS)).isEqualTo(25);
        assertThat(schedule.timeoutMs(60_000 * MS)).isEqualTo(50);
    }

    @Test
    void shouldNotPollWhileSignalsBringTheWork() {
        runSteadily();

        assertThat(timeoutAfterWork(3)).isEqualTo(10);
        assertThat(timeoutAfterWork(10, 4)).isEqualTo(10);
    }

    @Test
    void shouldPollOnceWorkHasWaitedForATimeout() {
        runSteadily();

        assertThat(timeoutAfterWork(10)).isOne();
    }

    @Test
    void shouldPollOnceAReplyHasFollowedATimeout() {
        runSteadily();

        assertThat(timeoutAfterWork(10, 1)).isOne();
    }

    @Test
    void shouldPollWhenWorkResumes() {
        runSteadily();

        assertThat(timeoutAfterWork(10, 10, 10, 10, 10, 4)).isOne();
    }

    @Test
    void shouldLengthenItsWaitsQuicklyAtRest() {
        assertThat(schedule.restingTimeoutMs(0, 80)).isEqualTo(10);
        assertThat(schedule.restingTimeoutMs(40 * MS, 80)).isEqualTo(40);
        assertThat(schedule.restingTimeoutMs(600 * Pulse.INTERVAL_NS + MS, 80)).isEqualTo(100);
    }

    @Test
    void shouldSleepUntilThePulseOnceItsTimersHavePassed() {
        assertThat(schedule.restingTimeoutMs(0, 10)).isEqualTo(10);
        assertThat(schedule.restingTimeoutMs(10 * MS, 10)).isEqualTo(91);
        assertThat(schedule.restingTimeoutMs(MS, 0)).isEqualTo(100);
    }

    @Test
    void shouldNotSleepThroughAPulse() {
        assertThat(schedule.restingTimeoutMs(70 * MS, 80)).isEqualTo(31);
    }

    @Test
    void shouldNotAskForShortWaitsBecauseOfHeartbeats() {
        for (int i = 0; i < 20; i++) {
            assertThat(needsShortWaitsAfter(10, 10, 20, 60)).isFalse();
            assertThat(needsShortWaitsAfter(1)).isFalse();
        }
    }

    @Test
    void shouldAskForShortWaitsOnceFourTimeoutsInARowHaveFoundWork() {
        assertThat(needsShortWaitsAfter(100)).isFalse();
        assertThat(needsShortWaitsAfter(3)).isFalse();
        assertThat(needsShortWaitsAfter(10)).isFalse();
        assertThat(needsShortWaitsAfter(10, 1)).isFalse();
        assertThat(needsShortWaitsAfter(10)).isTrue();
    }

    @Test
    void shouldNotMistakeASignalLateInALongWaitForATimeout() {
        for (int i = 0; i < 10; i++) {
            schedule.onWait(nowNs, nowNs + 30 * MS, 100);
            nowNs += 30 * MS;
            assertThat(schedule.onWork(nowNs)).isFalse();
        }
    }

    private void runSteadily() {
        for (int i = 0; i < 20; i++) {
            timeoutAfterWork(3);
        }
    }

    private long timeoutAfterWork(final long... waitsMs) {
        needsShortWaitsAfter(waitsMs);
        return schedule.timeoutMs(nowNs);
    }

    private boolean needsShortWaitsAfter(final long... waitsMs) {
        for (final long waitMs : waitsMs) {
            schedule.onWait(nowNs, nowNs + waitMs * MS, WaitSchedule.NORMAL_WAIT_MS);
            nowNs += waitMs * MS;
        }
        return schedule.onWork(nowNs);
    }
}
