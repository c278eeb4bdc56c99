package io.unidatum.exchange.cli.operator.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs an external program with a timeout. */
final class Program {
    private static final int MAX_OUTPUT_LENGTH = 500;

    private Program() {}

    /**
     * Runs a program and waits for it to exit.
     *
     * @param environment variables to add to the inherited environment.
     * @param timeout the time after which it is terminated.
     * @throws IOException if it cannot be started, times out or fails; a failure includes the end of its output.
     */
    static void run(final List<String> command, final Map<String, String> environment, final Duration timeout)
            throws IOException, InterruptedException {
        final Path output = Files.createTempFile("exchange-", ".log");
        try {
            final ProcessBuilder builder =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment().putAll(environment);
            final Process process = builder.start();
            process.getOutputStream().close();
            try {
                if (!process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
                    throw new IOException(command.get(0) + " has not ended after " + timeout.toSeconds() + " s");
                }
            } finally {
                process.destroy();
            }
            if (process.exitValue() != 0) {
                throw new IOException(command.get(0) + " failed: " + end(output));
            }
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private static String end(final Path file) throws IOException {
        final String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        return text.substring(Math.max(0, text.length() - MAX_OUTPUT_LENGTH)).replace('\n', ' ');
    }
}
