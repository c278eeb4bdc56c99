package io.unidatum.exchange.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code shell-db} command on a machine without {@code psql}. */
@UsesSharedExchange
class DatabaseShellTest {
    private final RunningExchange exchange;

    @TempDir
    private Path programs;

    DatabaseShellTest(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    @Test
    void shouldAnswerStatementsThatArePipedInWithPlainTables() throws IOException, InterruptedException {
        final ProcessBuilder command = new ProcessBuilder(Launcher.file().toString(), "shell-db");
        command.environment().putAll(Launcher.QUICK_START);
        command.environment()
                .putAll(Map.of(
                        "DATA_DIR", exchange.dataFolder().toString(),
                        "JAVA_HOME", System.getProperty("java.home"),
                        "PATH", pathWithoutPsql()));
        final Process shell = command.redirectErrorStream(true).start();
        try (OutputStream in = shell.getOutputStream()) {
            in.write("SELECT 'Grüße' AS greeting;\nSELECT 1 + 1 AS sum;\n".getBytes(StandardCharsets.UTF_8));
        }

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("""
                        +----------+
                        | greeting |
                        +----------+
                        | Grüße    |
                        +----------+
                        +-----+
                        | sum |
                        +-----+
                        | 2   |
                        +-----+
                        """);
        assertThat(shell.waitFor()).isZero();
    }

    private String pathWithoutPsql() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/usr/bin"))) {
            for (final Path file : files.filter(file -> !file.endsWith("psql")).toList()) {
                Files.createSymbolicLink(programs.resolve(file.getFileName()), file);
            }
        }
        return programs.toString();
    }
}
