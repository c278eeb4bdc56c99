package io.unidatum.exchange.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs a benchmark program in a separate JVM, with the options that the launcher script gives to an exchange component.
 * The program exits when its standard input closes, so it never outlives the benchmark.
 */
public final class LaunchedProcess implements AutoCloseable {
    private static final long CLOSE_TIMEOUT_S = 10;

    private final String name;
    private final Process process;
    private final Path output;

    /**
     * Starts the process.
     *
     * @param component the component whose JVM options to use: node or gateway.
     * @param program the main class, which reads its settings from the environment.
     */
    public LaunchedProcess(
            final String component, final Class<?> program, final Map<String, String> settings, final Path output)
            throws IOException {
        this.output = output;
        name = program.getSimpleName();
        final String home = System.getenv("EXCHANGE_HOME");
        final ProcessBuilder builder = new ProcessBuilder(
                home == null ? plainJavaCommand(program) : List.of(home + "/bin/exchange", component));
        final Map<String, String> environment = builder.environment();
        environment.putAll(settings);
        if (home != null) {
            // Java treats the first non-option argument as the main class, so ours overrides the launcher's.
            environment.put("CLASSPATH", System.getProperty("java.class.path"));
            environment.merge("EXCHANGE_JAVA_OPTS", program.getName(), (given, ours) -> given + " " + ours);
        }
        process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /**
     * Checks that the process is still running.
     *
     * @throws IllegalStateException if it has exited; the message contains its output.
     */
    public void check() throws IOException {
        if (!process.isAlive()) {
            throw new IllegalStateException(name + " has ended: " + Files.readString(output));
        }
    }

    public long pid() {
        return process.pid();
    }

    /** Requests termination without waiting for it. */
    public void stop() {
        process.destroy();
    }

    /** Terminates the process and waits for it to exit. */
    @Override
    public void close() {
        stop();
        try {
            if (!process.waitFor(CLOSE_TIMEOUT_S, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (final InterruptedException ex) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /** Builds a plain {@code java} command for tests, which run without a distribution. */
    private static List<String> plainJavaCommand(final Class<?> program) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
                "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-classpath",
                System.getProperty("java.class.path"),
                program.getName());
    }
}
