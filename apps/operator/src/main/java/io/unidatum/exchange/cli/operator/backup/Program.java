package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.runtime.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs an external program with a timeout. */
public final class Program {
    private static final int START_LENGTH = 300;
    private static final int END_LENGTH = 1_000;
    private static final int MAX_CAPTURED_BYTES = 16 * 1024 * 1024;
    private static final List<String> USER_NAMESPACE = List.of("unshare", "-U");

    private Program() {}

    /**
     * Runs a program and waits for it to exit.
     *
     * @param environment variables to add to the inherited environment.
     * @param timeout the time after which it is terminated.
     * @throws IOException if it cannot be started, times out or fails; a failure includes an excerpt of its output.
     */
    static void run(final List<String> command, final Map<String, String> environment, final Duration timeout)
            throws IOException, InterruptedException {
        execute(new ProcessBuilder(command).redirectErrorStream(true), environment, timeout);
    }

    /** Works like {@link #run}, and returns the program's standard output. */
    public static String output(
            final List<String> command, final Map<String, String> environment, final Duration timeout)
            throws IOException, InterruptedException {
        return execute(new ProcessBuilder(command), environment, timeout);
    }

    /** PostgreSQL refuses to run as root. In a user namespace, root's files appear to belong to an ordinary user. */
    static List<String> unprivileged(final List<String> command) {
        return "root".equals(System.getProperty("user.name"))
                ? Stream.concat(USER_NAMESPACE.stream(), command.stream()).toList()
                : command;
    }

    /** Returns both ends of an output as one line. A server names its error last, but pg_restore does so first. */
    static String excerpt(final String output) {
        final String text = output.strip().replace('\n', ' ');
        return text.length() <= START_LENGTH + END_LENGTH
                ? text
                : text.substring(0, START_LENGTH) + " ... " + text.substring(text.length() - END_LENGTH);
    }

    private static String execute(
            final ProcessBuilder builder, final Map<String, String> environment, final Duration timeout)
            throws IOException, InterruptedException {
        final String name = builder.command().stream()
                .dropWhile(USER_NAMESPACE::contains)
                .findFirst()
                .orElseThrow();
        final long deadlineNs = System.nanoTime() + timeout.toNanos();
        builder.environment().putAll(environment);
        final Process process = builder.start();
        try {
            process.getOutputStream().close();
            final Future<String> output = capture(process.getInputStream());
            final Future<String> errors = builder.redirectErrorStream() ? output : capture(process.getErrorStream());
            if (await(process.onExit(), deadlineNs).exitValue() != 0) {
                throw new IOException(name + " failed: " + excerpt(await(errors, deadlineNs)));
            }
            return await(output, deadlineNs);
        } catch (final TimeoutException ex) {
            throw new IOException(name + " has not ended after " + timeout.toSeconds() + " s", ex);
        } catch (final ExecutionException ex) {
            throw new IOException(
                    "the output of " + name + " cannot be read: "
                            + ex.getCause().getMessage(),
                    ex);
        } finally {
            process.destroy();
        }
    }

    /** Reads into memory rather than a temporary file, because pruning has to work when the disk is full. */
    private static Future<String> capture(final InputStream stream) {
        final FutureTask<String> text = new FutureTask<>(() -> {
            final byte[] bytes = stream.readNBytes(MAX_CAPTURED_BYTES);
            if (stream.transferTo(OutputStream.nullOutputStream()) > 0) {
                throw new IOException("it exceeds " + MAX_CAPTURED_BYTES + " bytes");
            }
            return new String(bytes, StandardCharsets.UTF_8);
        });
        Daemons.start("program-output", text);
        return text;
    }

    private static <T> T await(final Future<T> result, final long deadlineNs)
            throws InterruptedException, ExecutionException, TimeoutException {
        return result.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
    }
}
