package io.unidatum.exchange.node.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberClocksTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long TRUE_TIME = 1_800_000_000L * SECOND;

    /** Times are in seconds from true time. The first clock is the judged one, and {@code ?} is not reported. */
    @ParameterizedTest
    @CsvSource({
        "0 0 0, 0, CONFIRMED",
        "1 0 -1, 0, CONFIRMED",
        "0 0 900, 0, CONFIRMED",
        "0 0 ?, 900, CONFIRMED",
        "900, 0, CONFIRMED",
        "3 0 0, 0, WRONG",
        "-3 0 0, 0, WRONG",
        "900 0 0, 900, WRONG",
        "900 900 0 0 0, 0, WRONG",
        // Without a majority, the exchange's time decides.
        "0 900 ?, 0, PLAUSIBLE",
        "0 -900 ?, -60, PLAUSIBLE",
        "900 0 ?, 0, WRONG",
        "-900 0 ?, -60, WRONG",
        "0 900 -900, 0, PLAUSIBLE",
        "900 0 -900, 0, WRONG",
        "900 900 0 ? ?, 0, WRONG",
        "0 900 ?, 450, PLAUSIBLE",
        "900 0 ?, 450, PLAUSIBLE",
        // The others do not answer.
        "0 ? ?, 0, PLAUSIBLE",
        "900 ? ?, 0, UNKNOWN",
        "-900 ? ?, 0, UNKNOWN"
    })
    void shouldJudgeAClockByTheOthers(final String members, final long exchangeTime, final ClockVerdict verdict) {
        final String[] times = members.split(" ");
        final MemberClocks clocks = new MemberClocks(0, times.length);
        for (int id = 1; id < times.length; id++) {
            if (!times[id].equals("?")) {
                clocks.onAnswer(id, 0, 0, at(Long.parseLong(times[id])), at(exchangeTime));
            }
        }

        assertThat(clocks.judge(0, at(Long.parseLong(times[0])), at(exchangeTime)))
                .isEqualTo(verdict);
    }

    @Test
    void shouldNotTakeLateAnswersForAWrongClock() {
        final MemberClocks clocks = new MemberClocks(0, 3);
        clocks.onAnswer(1, 0, 9 * SECOND, at(0), at(0));
        clocks.onAnswer(2, 0, 9 * SECOND, at(0), at(0));

        assertThat(clocks.judge(9 * SECOND, at(9), at(9))).isEqualTo(ClockVerdict.PLAUSIBLE);
    }

    @Test
    void shouldNoticeAStepAndItsRepairAtOnceAndForgetSilentMembers() {
        final MemberClocks clocks = new MemberClocks(0, 3);
        clocks.onAnswer(1, 0, 0, at(0), at(0));
        clocks.onAnswer(2, 0, 0, at(0), at(0));

        assertThat(clocks.judge(3 * SECOND, at(900), at(3))).isEqualTo(ClockVerdict.WRONG);
        assertThat(clocks.judge(4 * SECOND, at(4), at(4))).isEqualTo(ClockVerdict.CONFIRMED);
        assertThat(clocks.judge(9 * SECOND, at(9), at(4))).isEqualTo(ClockVerdict.PLAUSIBLE);
    }

    @Test
    void shouldKeepAcceptingAClockAmongOlderBuildsWhenTheExecutedTimeFallsBehind() {
        final MemberClocks clocks = new MemberClocks(0, 3);
        assertThat(clocks.judge(0, at(0), at(0))).isEqualTo(ClockVerdict.PLAUSIBLE);

        assertThat(clocks.judge(10 * SECOND, at(10), at(0)))
                .as("elected after an outage, it has executed the old leader's last entry")
                .isEqualTo(ClockVerdict.PLAUSIBLE);
        assertThat(clocks.judge(1_600 * SECOND, at(1_600), at(1_500)))
                .as("the log is idle")
                .isEqualTo(ClockVerdict.PLAUSIBLE);
        assertThat(clocks.judge(1_600 * SECOND, at(1_603), at(1_500)))
                .as("the clock is stepped")
                .isEqualTo(ClockVerdict.UNKNOWN);
        assertThat(clocks.judge(1_601 * SECOND, at(1_601), at(1_501)))
                .as("the step is undone")
                .isEqualTo(ClockVerdict.PLAUSIBLE);
    }

    @Test
    void shouldNotAcceptASlowClockBecauseAReplayHasPassedItsTime() {
        final MemberClocks clocks = new MemberClocks(0, 3);
        clocks.judge(0, at(-900), at(-900));

        assertThat(clocks.judge(SECOND, at(-899), at(1))).isEqualTo(ClockVerdict.UNKNOWN);
    }

    @Test
    void shouldNotAcceptAWrongClockAgainWhenTheOthersFallSilent() {
        final MemberClocks clocks = new MemberClocks(0, 3);
        clocks.judge(0, at(900), at(900));
        clocks.onAnswer(1, 0, 0, at(0), at(0));
        clocks.onAnswer(2, 0, 0, at(0), at(0));

        assertThat(clocks.judge(0, at(900), at(900))).isEqualTo(ClockVerdict.WRONG);
        assertThat(clocks.judge(9 * SECOND, at(909), at(900))).isEqualTo(ClockVerdict.UNKNOWN);
    }

    @Test
    void shouldCompareWithTheLatestTimeThatAnyMemberHasExecuted() {
        final MemberClocks clocks = new MemberClocks(0, 3);
        clocks.onAnswer(1, 0, 0, at(0), at(0));

        assertThat(clocks.judge(0, at(-900), at(-900))).isEqualTo(ClockVerdict.WRONG);
    }

    private static long at(final long seconds) {
        return TRUE_TIME + seconds * SECOND;
    }
}
