package io.unidatum.exchange.node.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the detection of progress in an election. StuckElectionTest covers the termination of a real node. */
class StuckElectionSamplesTest {
    private final StuckElection election = new StuckElection(3);

    @Test
    void shouldFindAServiceThatWaitsForALogThatHasEnded() {
        assertThat(looks(4, "FOLLOWER_LOG_AWAIT", 0, 0)).isTrue();
    }

    @Test
    void shouldWaitForAServiceThatExecutesOldCommandsFirst() {
        assertThat(looks(100, "LEADER_INIT", 0, 1)).isFalse();
    }

    @Test
    void shouldFindAReplayThatStallsAndWaitForOneThatIsLong() {
        for (final String state : List.of("LEADER_REPLAY", "FOLLOWER_REPLAY")) {
            assertThat(looks(100, state, 0, 1)).as(state).isFalse();
            assertThat(looks(4, state, 0, 0)).as(state).isTrue();
        }
    }

    @Test
    void shouldLetAnElectionContinueWhileItRetries() {
        assertThat(looks(100, "FOLLOWER_LOG_AWAIT", 1, 0)).isFalse();
    }

    @Test
    void shouldLetANodeWaitForTheOthers() {
        assertThat(looks(100, "CANVASS", 0, 0)).isFalse();
        assertThat(looks(100, "CLOSED", 0, 0)).isFalse();
    }

    /**
     * Takes samples that each advance by the given steps and bytes, and returns whether any found the election stuck.
     */
    private boolean looks(final int times, final String state, final int steps, final int bytes) {
        boolean isStuck = false;
        for (int i = 1; i <= times; i++) {
            isStuck |= election.sample(state, 7 + (long) i * steps, 4_096 + (long) i * bytes);
        }
        return isStuck;
    }
}
