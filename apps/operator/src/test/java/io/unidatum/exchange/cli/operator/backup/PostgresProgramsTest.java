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

class PostgresProgramsTest {
    @TempDir
    private Path folder;

    @Test
    void shouldFindTheServersVersionBehindANewerDefault() throws Exception {
        final String path = install("broken", "exit 1") + ":" + install("new", "echo 'pg_dump (PostgreSQL) 18beta1'")
                + ":" + install("old", "echo 'pg_dump (PostgreSQL) 16.4 (Debian 16.4-1)'");
        install("15", "echo 'pg_dump (PostgreSQL) 15.18'");
        final PostgresPrograms programs = new PostgresPrograms(List.of(folder + "/%d"), path);

        assertThat(programs.require("pg_dump", 15)).isEqualTo(folder + "/15/pg_dump");
        assertThat(programs.require("pg_dump", 16)).isEqualTo(folder + "/old/pg_dump");
        assertThatThrownBy(() -> programs.require("pg_dump", 17))
                .hasMessageContainingAll("[15, 16, 18]", "install pg_dump 17");
    }

    @Test
    void shouldChooseTheNewestMinorVersionAndPreferAHomeToAWrapper() throws Exception {
        install("15", "echo 'pg_dump (PostgreSQL) 15.9'");
        install("16", "echo 'pg_dump (PostgreSQL) 16.4'");
        final String path = install("wrapper", "echo 'pg_dump (PostgreSQL) 16.4'") + ":"
                + install("newer", "echo 'pg_dump (PostgreSQL) 15.20'") + ":"
                + install("older", "echo 'pg_dump (PostgreSQL) 15.18'");
        final PostgresPrograms programs = new PostgresPrograms(List.of(folder + "/%d"), path);

        assertThat(programs.require("pg_dump", 15)).isEqualTo(folder + "/newer/pg_dump");
        assertThat(programs.require("pg_dump", 16)).isEqualTo(folder + "/16/pg_dump");
    }

    private Path install(final String name, final String script) throws IOException {
        final Path program = Files.createDirectory(folder.resolve(name)).resolve("pg_dump");
        Files.writeString(program, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return program.getParent();
    }
}
