package io.unidatum.exchange.drills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.runtime.verdict.DrillConsole;
import io.unidatum.exchange.runtime.verdict.DrillOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleaseDrillTest {
    private final DrillConsole console = new DrillConsole("release");
    private Path folder;
    private Path launcher;

    @BeforeEach
    void writeLauncher(@TempDir final Path temporary) throws IOException {
        folder = temporary;
        launcher = Files.writeString(folder.resolve("exchange"), """
                #!/bin/sh
                mkdir "$FOLDER"
                case $2 in
                    good) echo "FIGURE drill.good.drills $DRILLS faults" ;;
                    bad) echo "FAILED  nothing is lost"; echo "FIGURE drill.bad.lost 60 facts"; exit 1 ;;
                    unjudged) echo "UNKNOWN the history can be judged"; exit 3 ;;
                    skipped) echo "skipped: needs root"; exit 77 ;;
                    hanging) exec sleep 600 ;;
                esac
                """);
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void shouldPassAndKeepOnlyTheLogOfAPartThatPasses() throws InterruptedException {
        assertThat(run(part("good"))).isEqualTo(DrillOutcome.PASSED);

        assertThat(console.transcript()).containsPattern("good +ok +[0-9:]+ +- +3 ");
        assertThat(folder.resolve("good.log")).isNotEmptyFile();
        assertThat(folder.resolve("good")).doesNotExist();
    }

    @Test
    void shouldContinueAfterAFailureAndKeepItsData() throws InterruptedException {
        assertThat(run(part("bad"), part("good"))).isEqualTo(DrillOutcome.FAILED);

        assertThat(console.transcript())
                .containsPattern("bad +FAILED .* 60 .*\ngood +ok")
                .contains("bad: FAILED  nothing is lost");
        assertThat(folder.resolve("bad")).isDirectory();
    }

    @Test
    void shouldShowNoFigureOfAnUnjudgedPart() throws InterruptedException {
        assertThat(run(part("unjudged"), part("good"))).isEqualTo(DrillOutcome.UNKNOWN);

        assertThat(console.transcript())
                .containsPattern("unjudged +UNKNOWN +[0-9:]+( +unknown){7}\n")
                .contains("unjudged: UNKNOWN the history can be judged", "FIGURE drill.release.unknown 1 drills");
    }

    @Test
    void shouldNotPassIfTheMachineCannotRunAPart() throws InterruptedException {
        assertThat(run(part("skipped"))).isEqualTo(DrillOutcome.UNKNOWN);

        assertThat(console.transcript()).containsPattern("skipped +NOT RUN").contains("needs root");
    }

    @Test
    void shouldNotPassIfAPartCannotBeStarted() throws IOException, InterruptedException {
        Files.delete(launcher);

        assertThat(run(part("good"))).isEqualTo(DrillOutcome.UNKNOWN);
        assertThat(console.transcript()).containsPattern("good +NOT RUN");
    }

    @Test
    void shouldEndAPartAtItsTimeLimit() throws InterruptedException {
        final List<ProcessHandle> before = ProcessHandle.current().children().toList();

        assertThat(run(new ReleasePart("hanging", Duration.ofMillis(100), Map.of()), part("good")))
                .isEqualTo(DrillOutcome.UNKNOWN);

        assertThat(console.transcript()).containsPattern("hanging +TIMED OUT .*\ngood +ok");
        assertThat(ProcessHandle.current().children()).isSubsetOf(before);
    }

    @Test
    void shouldSelectPartsAndRefuseUnknownNames() {
        final List<ReleasePart> all = ReleaseDrill.parts("");

        assertThat(ReleaseDrill.select(all, "")).hasSize(9);
        assertThat(ReleaseDrill.select(all, "upgrade, power-cut,upgrade"))
                .extracting(ReleasePart::name)
                .containsExactly("upgrade", "power-cut");
        assertThatThrownBy(() -> ReleaseDrill.select(all, "upgrades")).hasMessageContaining("'upgrades' is not one of");
        assertThatThrownBy(() -> ReleaseDrill.select(all, ",")).isInstanceOf(IllegalArgumentException.class);
    }

    private static ReleasePart part(final String name) {
        return new ReleasePart(name, Duration.ofMinutes(1), Map.of("DRILLS", "3"));
    }

    private DrillOutcome run(final ReleasePart... parts) throws InterruptedException {
        return ReleaseDrill.runParts(List.of(parts), launcher, new DrillFolder(folder, true), console);
    }
}
