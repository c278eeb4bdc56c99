package io.unidatum.exchange.cli.operator.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresProgramsTest {
    @TempDir
    private Path folder;

    @Test
    void shouldFindTheServersVersionBehindANewerDefault() throws Exception {
        final String path = install("broken", "exit 1") + ":" + install("new", "echo 'pg_dump (PostgreSQL) 18beta1'")
                + ":" + install("old", "echo 'no UTF-8'; echo 'pg_dump (PostgreSQL) 16.4 (Debian 16.4-1)'");
        install("15", "");
        final PostgresPrograms programs = new PostgresPrograms(List.of(folder + "/%d"), path);

        assertThat(programs.require("pg_dump", 15)).isEqualTo(folder + "/15/pg_dump");
        assertThat(programs.require("pg_dump", 16)).isEqualTo(folder + "/old/pg_dump");
        assertThatThrownBy(() -> programs.require("pg_dump", 17))
                .hasMessageContainingAll("[15, 16, 18]", "install pg_dump 17");
    }

    @ParameterizedTest
    @CsvSource({
        "18, 5, 18",
        "18, 6, 18",
        "18, 7, embedded/postgres-18/bin",
        "18, 10, embedded/postgres-18/bin",
        "18, 11, 18",
        "17, 20, 18"
    })
    void shouldUseTheEmbeddedServerOnlyIfItAloneIsNewEnoughForADump(
            final int major, final int minor, final String expected) throws Exception {
        install("18", "initdb", "echo 'initdb (PostgreSQL) 18.6'");
        install("embedded/postgres-18/bin", "initdb", "echo 'initdb (PostgreSQL) 18.10'");
        final PostgresPrograms programs = new PostgresPrograms(List.of(folder + "/%d"), "");
        final PostgresVersion dumped = new PostgresVersion(major, minor);

        assertThat(programs.initdbFor(dumped, major, folder.resolve("embedded")))
                .isEqualTo(folder.resolve(expected + "/initdb"));
        assertThat(programs.initdbFor(dumped, major, folder.resolve("missing"))).isEqualTo(folder.resolve("18/initdb"));
    }

    private Path install(final String home, final String script) throws IOException {
        return install(home, "pg_dump", script);
    }

    private Path install(final String home, final String name, final String script) throws IOException {
        final Path program = Files.createDirectories(folder.resolve(home)).resolve(name);
        Files.writeString(program, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return program.getParent();
    }
}
