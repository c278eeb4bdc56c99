package io.unidatum.exchange.benchmarks;

import io.unidatum.exchange.drills.OlderBuild;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A build of the exchange, run on this process's JDK.
 *
 * @param launcher its {@code bin/exchange}.
 */
public record Distribution(Path launcher) {
    public static final Map<String, String> SAME_JDK = Map.of("JAVA_HOME", System.getProperty("java.home"));

    /** Returns the build that started the benchmark. */
    public static Distribution own() {
        return new Distribution(Path.of(System.getenv("EXCHANGE_HOME"), "bin", "exchange"));
    }

    /** Locates the build in a distribution's folder, or compiles that of a commit. */
    public static Distribution earlier(final String from, final Cleanup cleanup)
            throws IOException, InterruptedException {
        return new Distribution(cleanup.add(OlderBuild.of(from)).launcher());
    }

    /** Brings the class caches up to date, unless {@code PREPARE} is "no". Builds that are null are skipped. */
    public static void prepare(final Settings settings, final Distribution... builds)
            throws IOException, InterruptedException {
        for (final Distribution build : builds) {
            if (build != null && !settings.word("PREPARE", "yes").equals("no")) {
                System.out.println("Preparing " + build.launcher());
                build.prepare();
            }
        }
    }

    public Path home() {
        return launcher.getParent().getParent();
    }

    /** Returns the build's jars in the launcher's order, without which the JVM would ignore the class cache. */
    public String classPath() throws IOException {
        try (Stream<Path> files = Files.list(home().toRealPath().resolve("lib"))) {
            return files.map(Path::toString)
                    .filter(name -> name.endsWith(".jar"))
                    .sorted()
                    .collect(Collectors.joining(File.pathSeparator));
        }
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
