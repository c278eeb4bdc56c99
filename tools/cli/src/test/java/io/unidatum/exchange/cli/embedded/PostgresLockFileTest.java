package io.unidatum.exchange.cli.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresLockFileTest {
    @TempDir
    private Path data;

    @Test
    void shouldRemoveAFileWhosePidNowBelongsToAnotherProcess() throws IOException {
        assertThat(afterRemoval(ProcessHandle.current().pid() + "\n" + data + "\n"))
                .doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0\0", "\u00ff\n", "999999999\n"})
    void shouldRemoveAFileThatNamesNoProcess(final String text) throws IOException {
        assertThat(afterRemoval(text)).doesNotExist();
    }

    @Test
    void shouldKeepTheFileOfAServerThatStillRuns() throws Exception {
        final Process server =
                new ProcessBuilder("cat").directory(data.toFile()).start();
        try {
            assertThat(afterRemoval(server.pid() + "\n")).exists();
            assertThat(afterRemoval("-" + server.pid() + "\n")).exists();
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private Path afterRemoval(final String text) throws IOException {
        final Path file = Files.writeString(data.resolve("postmaster.pid"), text, StandardCharsets.ISO_8859_1);
        PostgresLockFile.removeIfStale(data);
        return file;
    }
}
