package io.unidatum.exchange.benchmarks.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuildRunnerTest {
    private static final Figure RATE = new Figure("rate", "1/s");
    private static final Settings SETTINGS = new Settings(Map.of("EXCHANGE_JAVA_OPTS", "-Dgiven"));
    private static final String PASS = "echo BATON; read -r _\n";

    @TempDir
    Path folder;

    @Test
    void shouldLetTheBuildsTakeTurnsInEachRound() throws Exception {
        final String script = """
                for turn in 1 2; do echo "%1$s$turn" >> '%2$s'; echo BATON; read -r _; done
                echo "FIGURE rate %3$d 1/s"
                """;
        final Path turns = folder.resolve("turns");
        final BuildRunner runner = runner(script.formatted("own", turns, 30), script.formatted("earlier", turns, 20));

        final TurnResults results = runner.compare(2, BuildRunnerTest::startAsNode);

        assertThat(String.join(" ", Files.readAllLines(turns)))
                .isEqualTo("earlier1 own1 earlier2 own2 earlier1 own1 earlier2 own2");
        assertThat(results.own()).containsExactly(Map.of(RATE, 30.0), Map.of(RATE, 30.0));
        assertThat(results.earlier()).containsExactly(Map.of(RATE, 20.0), Map.of(RATE, 20.0));
    }

    @Test
    void shouldStartABuildOnlyInItsTurnAndStopBothAfterTheRound() throws Exception {
        final List<String> events = new ArrayList<>();

        runner("", "")
                .compare(
                        1,
                        contender -> {
                            events.add(contender.name() + " starts and sees "
                                    + contender.otherFigures().values());
                            contender.cleanup().add(() -> events.add(contender.name() + " stops"));
                            return Turns.of(List.of(() -> contender.figures().put(RATE, 7.0)));
                        },
                        own -> events.add("the listener gets " + own.name()));

        assertThat(events)
                .containsExactly(
                        "earlier build starts and sees []",
                        "this build starts and sees [7.0]",
                        "this build stops",
                        "earlier build stops",
                        "the listener gets this build");
    }

    @Test
    void shouldLetProgramsSetThemselvesUpAtOnce() throws Exception {
        final String awaitOther = "until [ -e '%s' ]; do sleep 0.01; done\n".formatted(folder.resolve("started"));
        final String report = PASS + "echo FIGURE rate 7 1/s";
        final BuildRunner runner = runner("touch '" + folder.resolve("started") + "'\n" + report, awaitOther + report);

        final TurnResults results =
                runner.compare(1, contender -> startAsNode(contender).overlapStart());

        assertThat(results.earlier()).containsExactly(Map.of(RATE, 7.0));
    }

    @Test
    void shouldRunEachBuildOnItsOwnJarsAloneOnThisJdkAndWithoutAClassCache() throws Exception {
        final String script =
                "printf '%s\\n' \"$1\" \"$EXCHANGE_JAVA_OPTS\" \"$CLASSPATH\" \"$JAVA_HOME\" > \"$0.call\"";
        final String noCache = Runtime.version().feature() >= 25 ? "-XX:AOTMode=off" : "-Xshare:off";

        runner(script, script).compare(1, BuildRunnerTest::startAsNode);

        for (final String build : List.of("own", "earlier")) {
            final Path home = folder.resolve(build).toRealPath();
            assertThat(Files.readAllLines(home.resolve("bin/exchange.call")))
                    .containsExactly(
                            "node",
                            noCache + " -Dgiven -Dours " + Figures.class.getName(),
                            home.resolve("lib/Z.jar") + ":" + home.resolve("lib/a.jar"),
                            System.getProperty("java.home"));
        }
    }

    @Test
    void shouldMeasureThisBuildAloneWithoutAnEarlierOne() throws Exception {
        final BuildRunner runner =
                new BuildRunner(SETTINGS, ScriptedBuild.create(folder, PASS + "echo FIGURE rate 7 1/s"), null, folder);

        assertThat(runner.compare(1, BuildRunnerTest::startAsNode))
                .isEqualTo(new TurnResults(List.of(Map.of(RATE, 7.0)), List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {PASS + "echo FIGURE rate 7 1/s; exit 3", "exec <&-; echo BATON; exit 3"})
    void shouldNameTheBuildThatDiedAndStopTheOther(final String dying) throws Exception {
        final BuildRunner runner = runner("echo $$ > \"$0.pid\"\n" + PASS + PASS, dying);

        assertThatThrownBy(() -> runner.compare(1, BuildRunnerTest::startAsNode))
                .hasMessage(
                        "Figures of %s (earlier build) failed with exit code 3: see above", folder.resolve("earlier"));

        final long pid = Long.parseLong(
                Files.readString(folder.resolve("own/bin/exchange.pid")).strip());
        assertThat(ProcessHandle.of(pid)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"read -r _", "exec >&- 2>&-; read -r _", "exec yes FIGURE rate 7 1/s"})
    void shouldGiveUpOnABuildThatHangs(final String hanging) throws Exception {
        final BuildRunner runner = runner(PASS, hanging);

        assertThatThrownBy(() -> runner.compare(1, contender -> new BuildProgram(contender, Figures.class, SETTINGS)
                        .turnLimit(Duration.ofMillis(100))
                        .startAs("node", List.of())))
                .hasMessageContaining("(earlier build) hangs");
    }

    @Test
    void shouldFailIfOneBuildHasMoreToDo() throws Exception {
        final BuildRunner runner = runner(PASS + PASS, PASS);

        assertThatThrownBy(() -> runner.compare(1, BuildRunnerTest::startAsNode))
                .hasMessage("the builds did different amounts of work: only one of them had finished after turn 2");
    }

    @Test
    void shouldDriveABuildWithoutBenchmarksOnlyThroughItsProtocols() throws Exception {
        final String from = ScriptedBuild.create(folder, "").home().toString();

        try (Cleanup cleanup = new Cleanup()) {
            assertThat(BuildRunner.Access.PROTOCOLS.locate(from, cleanup).home())
                    .isEqualTo(folder);
            assertThatThrownBy(() -> BuildRunner.Access.CLASSES.locate(from, cleanup))
                    .hasMessageContaining("Name version 0.5.0 or later");
        }
    }

    private static RunningProgram startAsNode(final Contender contender) throws IOException {
        return new BuildProgram(contender, Figures.class, SETTINGS).startAs("node", List.of("-Dours"));
    }

    private BuildRunner runner(final String ownScript, final String earlierScript) throws IOException {
        return new BuildRunner(
                SETTINGS,
                ScriptedBuild.create(folder.resolve("own"), ownScript),
                ScriptedBuild.create(folder.resolve("earlier"), earlierScript),
                folder);
    }
}
