package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.unidatum.exchange.testing.Repository;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script with which make builds the distribution, in a checkout whose Maven is a stand-in. */
class BuildScriptTest {
    private static final String SCRIPTS = "tools/cli/scripts/";
    private static final String LIB = "tools/cli/target/exchange/lib/";
    private static final String UP_TO_DATE = "The build is up to date\n";
    private static final String MAVEN = """
            #!/bin/sh
            printf 'Downloading from: the repository\\n10%%\\r100%%\\n'
            echo '[INFO] Scanning for projects...'
            echo '[INFO] Building exchange 1.0                [1/2]'
            echo '[INFO] Downloading from central: a.jar'
            echo '[INFO] Downloaded from central: a.jar (1.5 MB at 3 MB/s)'
            echo '[INFO] Downloaded from central: b.jar (600 kB at 3 MB/s)'
            echo '[INFO] Building jar: exchange.jar'
            echo $$ >target/maven.pid
            while [ -e target/hold ]; do sleep 1; done
            echo '[INFO] Building cli 1.0                     [2/2]'
            if [ -e target/errors ]; then cat target/errors; exit 3; fi
            mkdir -p tools/cli/target/exchange/lib
            touch tools/cli/target/exchange/lib/cli.jar
            """;

    /** Replaces {@code sleep}, with which the script pauses for a second before each report. */
    private static final String SHORT_SLEEP = "#!/bin/sh\nPATH=${PATH#*:}\nexec sleep 0.1\n";

    private final List<Process> builds = new ArrayList<>();

    @TempDir
    private Path root;

    @BeforeEach
    void createCheckout() throws IOException {
        Files.createDirectories(root.resolve(SCRIPTS));
        for (final String name : List.of("build", "progress.awk")) {
            final String script = SCRIPTS + name;
            Files.copy(Repository.file(script), root.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
        }
        assertThat(write("mvnw", MAVEN).toFile().setExecutable(true)).isTrue();
        assertThat(write("target/bin/sleep", SHORT_SLEEP).toFile().setExecutable(true))
                .isTrue();
    }

    @AfterEach
    void endBuilds() {
        builds.forEach(Process::destroy);
    }

    @Test
    void shouldShowEachStepInPlainLinesAndNeverFallSilent() throws Exception {
        final Path hold = write("target/hold", "");
        final Process build = start("runnable");
        await().until(() -> output().contains("module 1 of 2: exchange; downloads: 2 (2 MB)"));
        Files.delete(hold);

        assertThat(exitCode(build)).isZero();
        assertThat(output()).startsWith("Building the exchange").doesNotContainPattern("[\\p{Cntrl}&&[^\\n]]");
        assertThat(output().replaceAll("(?m)^ *\\d+ s  ", "").lines().toList())
                .containsSubsequence(
                        "downloading Maven",
                        "reading the modules",
                        "module 1 of 2: exchange",
                        "downloading libraries, as each module needs them",
                        "module 2 of 2: cli",
                        "done");
        assertThat(root.resolve("target/build.log")).content().contains("Building jar: exchange.jar");
    }

    @Test
    void shouldShowTheCauseOfAFailureAndTryAgainNextTime() throws Exception {
        final Path errors = write("target/errors", """
                [WARNING] Order.java:[7,5] found raw type
                [ERROR] warnings found and -Werror specified
                [ERROR] To see the full stack trace of the errors, re-run Maven with the -e switch.
                """);
        assertThat(exitCode(start("runnable"))).isEqualTo(3);
        assertThat(output())
                .contains("found raw type", "-Werror specified", "output is in", "target/build.log")
                .doesNotContain("stack trace", "Building jar");

        Files.writeString(errors, "wget: Failed to fetch Maven\n");
        assertThat(exitCode(start("runnable"))).isEqualTo(3);
        assertThat(output()).contains("Failed to fetch Maven").doesNotContain("\r");
    }

    @Test
    @Slow
    void shouldBuildAgainOnlyIfASourceOrAJarHasChanged() throws Exception {
        final Path removed = write("web/old.js", "");
        final Path changed = write("web/page.js", "");
        build("runnable");
        write("data/logs/gateway", "");
        write(".env.exchange", "");
        write("run.log", "");
        assertThat(build("runnable")).isEqualTo(UP_TO_DATE);

        Files.delete(removed);
        assertThat(build("runnable")).contains("module 2 of 2");
        Files.delete(root.resolve(LIB + "cli.jar"));
        assertThat(build("runnable")).contains("module 2 of 2");
        Files.setLastModifiedTime(changed, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(build("runnable")).contains("module 2 of 2");
    }

    @Test
    @Slow
    void shouldLeaveNothingStaleForACompleteBuild() throws Exception {
        final Path sbom = write("apps/launcher/target/exchange/sbom.json", "{}");
        final Path staleCache = Files.setLastModifiedTime(write(LIB + "classes-17.jsa", ""), FileTime.fromMillis(0));
        build("runnable");
        assertThat(sbom).doesNotExist();
        assertThat(staleCache).doesNotExist();

        assertThat(build("complete")).contains("module 2 of 2");
        final Path currentCache = write(LIB + "classes-17.jsa", "");
        assertThat(build("runnable")).isEqualTo(UP_TO_DATE);
        assertThat(currentCache).exists();
    }

    @Test
    @Slow
    void shouldBuildForTheTestsAgainOnlyAfterAChangeOrACleanedModule() throws Exception {
        final Path source = write("gateway/src/Gateway.java", "");
        final Path classes = Files.createDirectories(root.resolve("gateway/target/test-classes"));
        assertThat(build("testable")).contains("module 2 of 2");
        assertThat(build("testable")).isEmpty();

        Files.delete(classes);
        assertThat(build("testable")).contains("module 2 of 2");
        Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(build("testable")).contains("module 2 of 2");
    }

    @Test
    @Slow
    void shouldBuildWhatAModuleDependsOnOnlyIfAnotherModuleHasChanged() throws Exception {
        final Path own = write("gateway/src/Gateway.java", "");
        final Path other = write("gateway-client/src/Client.java", "");
        assertThat(build("upstream", "gateway")).contains("module 2 of 2");

        Files.setLastModifiedTime(own, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(build("upstream", "gateway")).isEmpty();
        Files.setLastModifiedTime(other, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(build("upstream", "gateway")).contains("module 2 of 2");
    }

    @Test
    void shouldEndMavenWhenTerminated() throws Exception {
        write("target/hold", "");
        final Path pidFile = write("target/maven.pid", "");
        final Process build = start("runnable");
        await().until(() -> Files.readString(pidFile).endsWith("\n"));
        final ProcessHandle maven = ProcessHandle.of(
                        Long.parseLong(Files.readString(pidFile).strip()))
                .orElseThrow();

        build.destroy();

        assertThat(exitCode(build)).isNotZero();
        // An orphan that nothing reaps still counts as alive, but has no command.
        await().until(() -> maven.info().command().isEmpty());
    }

    @Test
    void shouldPassOnTheWarningsOfPrepare() throws Exception {
        final Path launcher = write("tools/cli/target/exchange/bin/exchange", "#!/bin/sh\necho \"$1: no room\" >&2\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();

        assertThat(build("prepare")).contains("prepare: no room");
    }

    private String build(final String... arguments) throws Exception {
        assertThat(exitCode(start(arguments))).isZero();
        return output();
    }

    private Process start(final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>(List.of(arguments));
        command.add(0, root.resolve(SCRIPTS + "build").toString());
        final ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("target/output").toFile());
        builder.environment().put("BUILD_REPORT_S", "1");
        builder.environment().put("PATH", root.resolve("target/bin") + ":" + System.getenv("PATH"));
        final Process build = builder.start();
        builds.add(build);
        return build;
    }

    private String output() throws IOException {
        return Files.readString(root.resolve("target/output"));
    }

    private Path write(final String name, final String text) throws IOException {
        final Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private static int exitCode(final Process build) throws InterruptedException {
        assertThat(build.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return build.exitValue();
    }
}
