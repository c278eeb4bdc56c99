package io.unidatum.exchange.drills;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.runtime.task.Task;
import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AllDrillsTest {
    private final DrillConsole console = new DrillConsole("all", line -> {});

    @Test
    void shouldNotPassIfADrillWasSkippedOrUnjudged() {
        assertThat(run(0, DrillRun.SKIPPED, 3)).isEqualTo(DrillOutcome.UNKNOWN);

        assertThat(console.transcript())
                .contains("ok       exit-0", "NOT RUN  exit-77", "UNKNOWN  exit-3")
                .contains("FIGURE drill.all.failed 0 drills", "FIGURE drill.all.unknown 2 drills");
    }

    @Test
    void shouldPassOnlyIfAllPassAndFailIfOneFails() {
        assertThat(run(0, 0)).isEqualTo(DrillOutcome.PASSED);
        assertThat(run(3, 1, DrillRun.SKIPPED)).isEqualTo(DrillOutcome.FAILED);
    }

    private DrillOutcome run(final int... exitCodes) {
        final List<Task> drills = IntStream.of(exitCodes)
                .mapToObj(code -> new Task("exit-" + code, "", List.of(), arguments -> code))
                .toList();
        return AllDrills.run(drills, console);
    }
}
