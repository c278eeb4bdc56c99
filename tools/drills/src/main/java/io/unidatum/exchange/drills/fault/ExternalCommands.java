package io.unidatum.exchange.drills.fault;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs external commands. */
public final class ExternalCommands {
    private static final long TIMEOUT_S = 20;

    private ExternalCommands() {}

    /**
     * Runs a command whose arguments are separated by spaces.
     *
     * @throws IllegalStateException if the command fails.
     */
    public static void run(final String words) {
        final List<String> command = List.of(words.split(" "));
        try {
            final Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (!process.waitFor(TIMEOUT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException("'" + words + "' does not end");
            }
            if (process.exitValue() != 0) {
                throw new IllegalStateException("'" + words + "' failed: " + output);
            }
        } catch (final IOException ex) {
            throw new IllegalStateException("'" + words + "' cannot be run: " + ex.getMessage(), ex);
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(ex);
        }
    }

    /** Runs a program, and returns whether it succeeded. */
    public static boolean tryToRun(final String words) {
        try {
            run(words);
            return true;
        } catch (final IllegalStateException ex) {
            return false;
        }
    }

    /**
     * Compiles one of this package's C sources.
     *
     * @param name the source file's name without its extension.
     * @throws IllegalStateException if compilation fails.
     */
    static void compile(final String name, final Path result, final String options) {
        final Path source = result.resolveSibling(name + ".c");
        try (InputStream text = ExternalCommands.class.getResourceAsStream(name + ".c")) {
            Files.createDirectories(source.getParent());
            Files.copy(text, source, StandardCopyOption.REPLACE_EXISTING);
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
        run("cc -O2 -o " + result + " " + source + " " + options);
    }
}
