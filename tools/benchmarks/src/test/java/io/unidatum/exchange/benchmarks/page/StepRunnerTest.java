package io.unidatum.exchange.benchmarks.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepRunnerTest {
    /** Records each benchmark that it is asked for, and fails it while a file NAME.broken exists. */
    private static final String LAUNCHER = """
            #!/bin/sh
            cd "$(dirname "$0")/.."
            build=$(basename "$PWD")
            [ "$1" != --version ] || exec echo "exchange 1.0.0+$build"
            echo "$build $2${FROM:+ from $FROM}" >>../calls
            echo "FIGURE $2.turns $TURNS turns"
            [ ! -e "../$2.broken" ]
            """;

    private static final String PLAN = """
            whole  1  path TURNS=3 FROM=none
            small  2  engine TURNS=5
            """;

    private static final List<BenchmarkExecution> STEPS = BenchmarkExecution.parse(PLAN);

    @TempDir
    private Path root;

    private RunFolder folder;
    private StepRunner runner;

    @BeforeEach
    void createBuild() throws IOException {
        folder = new RunFolder(root.resolve("run"));
        runner = new StepRunner(folder, build("new"));
    }

    @Test
    void shouldPassTheSettingsAndRecordTheSteps() throws Exception {
        runner.run(STEPS);

        assertThat(calls()).containsExactly("new path from none", "new engine", "new engine");
        final Results results = folder.read(STEPS);
        assertThat(results.rounds("engine.turns")).containsExactly(5.0, 5.0);
        assertThat(results.fact("commit")).containsExactly("new");
        assertThat(results.fact("whole.command")).containsExactly("bench NAME=path TURNS=3 FROM=none");
        assertThat(results.fact("version")).containsExactly("1.0.0");
    }

    @Test
    void shouldRepeatOnlyAFailedStepAndDiscardItsFigures() throws Exception {
        final Path fault = Files.createFile(root.resolve("path.broken"));
        assertThatThrownBy(() -> runner.run(STEPS)).hasMessageContaining("failed: whole-1.");
        Files.delete(fault);
        Files.delete(root.resolve("calls"));

        runner.run(STEPS);

        assertThat(calls()).containsExactly("new path from none");
        assertThat(folder.read(STEPS).rounds("path.turns")).containsExactly(3.0);
    }

    @Test
    void shouldNotContinueARunUnderOtherConditions() throws IOException {
        folder.begin(STEPS.get(0), Map.of("machine", "PDP-11"));
        folder.complete(STEPS.get(0));

        assertThatThrownBy(() -> runner.run(STEPS)).hasMessageContaining("measured with machine [PDP-11]");
        assertThat(root.resolve("calls")).doesNotExist();
    }

    @Test
    void shouldParseTheStepsOfTheManual() throws IOException {
        assertThat(new ManualFigures(Path.of("../..")).steps()).isNotEmpty();
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(root.resolve("calls"));
    }

    private Build build(final String commit) throws IOException {
        final Path home = root.resolve(commit);
        final Path launcher = Files.createDirectories(home.resolve("bin")).resolve("exchange");
        Files.writeString(launcher, LAUNCHER);
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        return new Build(home);
    }
}
