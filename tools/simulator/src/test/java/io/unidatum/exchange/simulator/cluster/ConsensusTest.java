package io.unidatum.exchange.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.Unchecked;
import io.unidatum.exchange.testing.Slow;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the scripted fault cases and a few random searches. After a failure, the nodes' log is kept in the temporary
 * folder.
 */
@Slow
class ConsensusTest {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    static Stream<Arguments> cases() {
        return Stream.of(Case.values()).flatMap(each -> Stream.of(Arguments.of(each, 3), Arguments.of(each, 5)));
    }

    @Test
    void shouldSurviveAForeignTail() throws Exception {
        assertThat(run("foreign-tail", 3, 1, "")).doesNotContainKey("violation");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void shouldSurviveScriptedFaults(final Case scripted, final int members) throws Exception {
        assertThat(run(Names.of(scripted), members, 1, "")).doesNotContainKey("violation");
    }

    /**
     * Checks that each script causes a safety violation when its rule is removed. Other failures, such as a missed step
     * or a stalled cluster, do not satisfy this test.
     */
    @ParameterizedTest
    @MethodSource("cases")
    void shouldLoseSafetyWithoutTheRule(final Case scripted, final int members) throws Exception {
        assertThat((String) run(Names.of(scripted), members, 1, Names.of(scripted.rule))
                        .get("violation"))
                .containsAnyOf("the committed entry", "where the log had", "refuses to discard");
    }

    @Test
    void shouldKeepExecutedEntriesOnlyThroughTheSecondDefenceWhenTheFirstFails() throws Exception {
        assertThat((String) run("flipped-term", 3, 1, "check-recording-log").get("violation"))
                .contains("refuses to discard");
        assertThat((String) run("flipped-term", 3, 1, "check-recording-log,keep-executed")
                        .get("violation"))
                .contains("has discarded");
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "3, 4", "5, 3", "5, 12"})
    void shouldSurviveRandomFaults(final int members, final long seed) throws Exception {
        assertThat(run(Trial.SEARCH, members, seed, ""))
                .doesNotContainKey("violation")
                .containsKey("damaged_files");
    }

    @Test
    void shouldRepeatASearchRunExactlyInAnotherJvm() throws Exception {
        final Trial trial = new Trial(Trial.SEARCH, 3, 2, "");
        try (Worker worker = new Worker()) {
            final CompletableFuture<Map<String, Object>> there = CompletableFuture.supplyAsync(
                    () -> Unchecked.get(() -> worker.run(trial, folder.resolve("worker.log"))));
            final Map<String, Object> here = trial.simulate(folder.resolve("nodes.log"));

            assertThat(there.get()).doesNotContainKey("violation").containsEntry("hash", here.get("hash"));
        }
    }

    private Map<String, Object> run(final String name, final int members, final long seed, final String without)
            throws Exception {
        return new Trial(name, members, seed, without).simulate(folder.resolve("nodes.log"));
    }
}
