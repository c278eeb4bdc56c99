package io.unidatum.exchange.system.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.unidatum.exchange.system.Launcher;
import io.unidatum.exchange.testing.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code deploy/exchange} while no exchange runs. */
class OperatorScriptTest {
    private static final Path SCRIPT = Path.of("../../deploy/exchange").toAbsolutePath();

    @TempDir
    private Path folder;

    private record Result(int status, String output) {}

    @ParameterizedTest
    @CsvSource({
        "--help, reconcile",
        "admin deposit -h, --id",
        "--version, exchange",
        "manual errors#IN_DOUBT, IN_DOUBT",
        "config --markdown, NODE_HEAP_MB",
        "config --example, NODE_HEAP_MB"
    })
    @Slow
    void shouldPrintHelpWithoutAnExchange(final String arguments, final String expected) throws Exception {
        final Result result = operator(arguments);

        assertThat(result.status()).as(result.output()).isZero();
        assertThat(result.output()).contains(expected);
    }

    @Test
    void shouldRefuseACommandThatNeedsAnExchange() throws Exception {
        final Result result = operator("admin halt all");

        assertThat(result.status()).isNotZero();
        assertThat(result.output()).contains("no exchange runs");
    }

    @Test
    void shouldNotReportAStopIfDockerRefusesTheUser() throws Exception {
        final Result result = script("down", "permission denied while trying to connect to the Docker daemon socket");

        assertThat(result.status()).isNotZero();
        assertThat(result.output()).contains("may still run");
    }

    private Result operator(final String arguments) throws IOException, InterruptedException {
        return script("operator " + arguments, "Cannot connect to the Docker daemon");
    }

    private Result script(final String arguments, final String dockersError) throws IOException, InterruptedException {
        // The script must not find the containers of a developer's own exchange.
        final Path docker =
                Files.writeString(folder.resolve("docker"), "#!/bin/sh\necho " + dockersError + " >&2\nexit 1\n");
        Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));

        final List<String> command = new ArrayList<>(List.of(SCRIPT.toString()));
        command.addAll(List.of(arguments.split(" ")));
        final ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().putAll(Launcher.QUICK_START);
        builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        builder.environment().put("DATA_DIR", folder.resolve("data").toString());
        final Path settings = Files.writeString(folder.resolve("settings"), "");
        builder.environment().put("EXCHANGE_ENV_FILE", settings.toString());

        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output);
    }
}
