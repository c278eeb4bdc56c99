package io.unidatum.exchange.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs each {@link SickMachineCase}. After a failure, the nodes' log is kept in the temporary folder. */
@Slow
class SickMachineTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @ParameterizedTest
    @CsvSource({"SLOW_FIRST_FOLLOWER, 160", "SLOW_LAST_FOLLOWER, 160", "SLOW_LAST_FOLLOWER, 1200"})
    void shouldReplaceADeadLeaderWithTheVoteOfASlowFollower(final SickMachineCase scripted, final long flushMs)
            throws Exception {
        assertThat(run(scripted, 3, flushMs)).doesNotContainKey("violation");
    }

    @ParameterizedTest
    @CsvSource({"3, 100", "3, 400", "5, 100"})
    void shouldReplaceADeadLeaderWhenAllDisksAreSlow(final int members, final long flushMs) throws Exception {
        assertThat(run(SickMachineCase.SLOW_ELECTION, members, flushMs)).doesNotContainKey("violation");
    }

    @ParameterizedTest
    @CsvSource({"3, 160", "5, 160"})
    void shouldHandOverFromASlowDisk(final int members, final long flushMs) throws Exception {
        assertThat(run(SickMachineCase.SLOW_LEADER, members, flushMs)).doesNotContainKey("violation");
    }

    @Test
    void shouldHandOverFromAStalledDisk() throws Exception {
        assertThat(run(SickMachineCase.STALLED_LEADER, 3, 3_000)).doesNotContainKey("violation");
    }

    @ParameterizedTest
    @CsvSource({"ALL_SLOW", "SLOW_LEADER_OF_TWO"})
    void shouldKeepASlowLeaderIfNoMajorityIsFaster(final SickMachineCase scripted) throws Exception {
        assertThat(run(scripted, 3, 160)).doesNotContainKey("violation");
    }

    @Test
    void shouldReplayAnEntryThatTakesLongerThanAServiceMayTakeToJoin() throws Exception {
        assertThat(run(SickMachineCase.SLOW_REPLAY, 3, 35_000)).doesNotContainKey("violation");
    }

    private Map<String, Object> run(final SickMachineCase scripted, final int members, final long durationMs)
            throws Exception {
        return Simulator.run(SickMachineCase.class, folder.resolve("nodes.log"), scripted.name(), members, durationMs);
    }
}
