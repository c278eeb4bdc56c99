package io.aeron.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionTimeoutsTest {
    private static final long MS = 1_000_000;

    private final ElectionTimeouts timeouts = new ElectionTimeouts(150 * MS, 1_000 * MS, 3);

    @Test
    void shouldKeepTheConfiguredTimeoutsOnAQuickDisk() {
        timeouts.onFlush(5 * MS);

        assertThat(timeouts.nominationDelayNs(0)).isZero();
        assertThat(timeouts.nominationDelayNs(1)).isEqualTo(75 * MS);
        assertThat(timeouts.ballotNs()).isEqualTo(150 * MS);
        assertThat(timeouts.leaderSilenceNs()).isEqualTo(1_000 * MS);
        assertThat(timeouts.joinNs()).isEqualTo(1_000 * MS);
        assertThat(timeouts.graceNs()).isZero();
    }

    @Test
    void shouldDoubleTheBallotAfterEachFailureUpToALimit() {
        final List<Long> ballotsMs = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            timeouts.onBallotFailed();
            ballotsMs.add(timeouts.ballotNs() / MS);
        }

        assertThat(ballotsMs).containsExactly(300L, 600L, 1_200L, 2_400L, 4_800L, 9_600L, 9_600L);
    }

    @Test
    void shouldMakeTheNextBallotLongEnoughForALateVote() {
        timeouts.onBallotFailed();
        timeouts.onLateVote(1_200 * MS);

        assertThat(timeouts.ballotNs()).isEqualTo(2_400 * MS);
        assertThat(timeouts.graceNs()).isEqualTo(2_250 * MS);
    }

    @Test
    void shouldNeverKeepABallotOpenLongerThanAJoiningMemberWaits() {
        timeouts.onFlush(60_000 * MS);
        for (int i = 0; i < 100; i++) {
            timeouts.onBallotFailed();
        }

        assertThat(timeouts.ballotNs()).isEqualTo(150 * MS + ElectionTimeouts.MAX_BALLOT_EXTENSION_NS);
    }

    @Test
    void shouldDoubleOnlyTheJoinAfterAFailedJoin() {
        timeouts.onJoinFailed();

        assertThat(timeouts.joinNs()).isEqualTo(2_000 * MS);
        assertThat(timeouts.leaderSilenceNs()).isEqualTo(1_000 * MS);
        assertThat(timeouts.ballotNs()).isEqualTo(150 * MS);
    }

    @Test
    void shouldLetSlowMembersStandAfterQuickOnesAndMoreThanAFlushApart() {
        final long lastQuickNs = timeouts.nominationDelayNs(1);

        timeouts.onFlush(100 * MS);

        assertThat(timeouts.nominationDelayNs(0)).isGreaterThan(lastQuickNs);
        assertThat(timeouts.nominationDelayNs(1.0 / 3)).isGreaterThan(timeouts.nominationDelayNs(0) + 100 * MS);
    }
}
