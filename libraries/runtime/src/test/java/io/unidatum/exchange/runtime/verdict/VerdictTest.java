package io.unidatum.exchange.runtime.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class VerdictTest {
    private final Verdict verdict = new Verdict();
    private final DrillConsole console = new DrillConsole("kill", line -> {});

    @Test
    void shouldReportNoFigureOfAnUnjudgedRun() {
        verdict.check("the exchange is healthy", List.of());
        verdict.unknown("the history can be judged", "state-hash did not end");

        assertThat(console.verdict(verdict, "Nothing was lost.").exitCode()).isEqualTo(3);
        console.figure("lost", verdict.lost(), "facts");
        console.figure("doubled", verdict.doubled(), "facts");

        assertThat(console.transcript()).isEqualTo("""

                ok      the exchange is healthy
                UNKNOWN the history can be judged
                          state-hash did not end

                THE RESULT IS UNKNOWN: not every check was completed.
                FIGURE drill.kill.violations unknown violations
                FIGURE drill.kill.lost unknown facts
                FIGURE drill.kill.doubled unknown facts
                """);
        assertThat(verdict.isClean()).isFalse();
        assertThat(verdict.problems()).containsExactly("the history can be judged: state-hash did not end");
    }

    @Test
    void shouldFailOnAViolationWhateverIsUnknown() {
        verdict.unknown("the hashes agree", "node 1 is silent");
        verdict.check("nothing is lost", List.of("order 7"));

        assertThat(verdict.outcome()).isEqualTo(DrillOutcome.FAILED);
        assertThat(verdict.violationCount()).hasValue(1);
    }

    @Test
    void shouldKeepCountsThatAnotherUnfinishedCheckDoesNotAffect() {
        verdict.lost(2);
        verdict.counted();
        verdict.unknown("the hashes agree", "node 1 is silent");

        assertThat(verdict.lost()).hasValue(2);
        assertThat(verdict.doubled()).hasValue(0);
    }

    @Test
    void shouldNotPassOffAPartialCountAsTheWhole() {
        verdict.uncounted();
        verdict.counted();

        assertThat(verdict.lost()).isEmpty();
        assertThat(verdict.doubled()).isEmpty();
    }
}
