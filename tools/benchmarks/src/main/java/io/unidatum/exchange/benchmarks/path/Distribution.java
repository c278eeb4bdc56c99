package io.unidatum.exchange.benchmarks.path;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/**
 * A build of the exchange, run on this process's JDK.
 *
 * @param launcher its {@code bin/exchange}.
 */
public record Distribution(Path launcher) {
    static final Map<String, String> SAME_JDK = Map.of("JAVA_HOME", System.getProperty("java.home"));

    /** Returns the build that started the benchmark. */
    public static Distribution own() {
        return new Distribution(Path.of(System.getenv("EXCHANGE_HOME"), "bin", "exchange"));
    }

    /**
     * Builds the class cache unless it is up to date.
     *
     * @throws IOException if that fails: a build without its cache would be at a disadvantage.
     */
    void prepare() throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder(launcher.toString(), "prepare").redirectErrorStream(true);
        builder.environment().putAll(SAME_JDK);
        final Process process = builder.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        // The command limits its own time, and only warns if training fails.
        if (process.waitFor() != 0 || output.contains("not prepared")) {
            throw new IOException(launcher + " prepare failed: " + output.strip());
        }
    }
}
