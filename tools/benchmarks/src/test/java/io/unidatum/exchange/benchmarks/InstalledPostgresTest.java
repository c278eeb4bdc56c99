package io.unidatum.exchange.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstalledPostgresTest {
    private static final String VERSION = "PostgreSQL 18.6 on x86_64-pc-linux-gnu, compiled by gcc 7.5.0, 64-bit";

    @TempDir
    private Path folder;

    private Path home;
    private Settings settings;

    @BeforeEach
    void install() throws IOException {
        home = folder.resolve("Bob's server");
        for (final String name : List.of("postgres", "initdb", "pg_ctl")) {
            script(home.resolve("bin").resolve(name), "cat >/dev/null; echo \"installed $1\"");
        }
        settings = new Settings(Map.of(InstalledPostgres.SETTING, home.toString()));
    }

    @Test
    void shouldBeAbsentByDefault() {
        assertThat(InstalledPostgres.of(new Settings(Map.of()))).isEmpty();
    }

    @Test
    void shouldRefuseAFolderThatLacksAProgram() throws IOException {
        Files.delete(home.resolve("bin/initdb"));

        assertThatThrownBy(() -> InstalledPostgres.of(settings)).hasMessageContaining("has no program bin/initdb");
    }

    @Test
    void shouldRefuseASecondServer() {
        assertThatThrownBy(() -> InstalledPostgres.of(settings.with("POSTGRES_HOST", "127.0.0.1")))
                .hasMessageContaining("set only one");
    }

    @Test
    void shouldGiveATwinTheInstalledServerAndLeaveTheBuildAlone() throws IOException {
        final Path build = folder.resolve("build");
        script(build.resolve("bin/exchange"), "exec \"$(dirname \"$0\")/../embedded/postgres-18/bin/postgres\" -V");
        script(build.resolve("embedded/postgres-18/bin/postgres"), "echo embedded");
        final Path jar =
                Files.createFile(Files.createDirectory(build.resolve("lib")).resolve("cli.jar"));
        final Distribution original = new Distribution(build.resolve("bin/exchange"));

        try (Cleanup cleanup = new Cleanup()) {
            final Distribution twin = new InstalledPostgres(home).twinOf(original, cleanup.programFolder());

            assertThat(output(twin)).isEqualTo("installed -V");
            assertThat(Path.of(twin.classPath()).toRealPath()).isEqualTo(jar.toRealPath());
        }

        assertThat(output(original)).isEqualTo("embedded");
        assertThat(jar).exists();
    }

    @Test
    void shouldNameAServerByItsOriginAndItsLastLevelOfOptimisation() throws IOException {
        final RunningPostgres server = new RunningPostgres(VERSION, "-Wall -O2 -Os -Wl,-O1", home.resolve("bin"));

        assertThat(server.describeAs(Optional.empty()))
                .isEqualTo("the embedded PostgreSQL 18.6, compiled with `-Os` by gcc 7.5.0");
        assertThat(server.describeAs(InstalledPostgres.of(settings))).startsWith("the installed PostgreSQL 18.6,");
    }

    @Test
    void shouldFailIfAnotherServerRuns() {
        final RunningPostgres server = new RunningPostgres(VERSION, "-Os", folder);

        assertThatThrownBy(() -> server.describeAs(InstalledPostgres.of(settings)))
                .hasMessageContaining("but POSTGRES_HOME names the one in");
    }

    private static void script(final Path file, final String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private static String output(final Distribution build) throws IOException {
        final Process process = new ProcessBuilder(build.launcher().toString()).start();
        process.getOutputStream().close();
        return process.inputReader().readLine();
    }
}
