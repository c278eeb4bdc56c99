package io.unidatum.exchange.benchmarks;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs one of this build's benchmark programs on the jars of any build, so that all builds are measured by the same
 * code. Such a program must not touch a class or member that the build lacks. The JVM links them on first use, so a
 * check of {@code EncodingVersions.LAST} suffices.
 *
 * @param settings the program's environment.
 */
public record BuildRunner(Distribution build, Map<String, String> settings) {
    private static final Pattern FIGURE = Pattern.compile("FIGURE (\\S+) (\\S+) (\\S+)");
    private static final long STOP_TIMEOUT_S = 45;

    /** Returns a runner with one more setting. */
    public BuildRunner with(final String name, final Object value) {
        final Map<String, String> more = new LinkedHashMap<>(settings);
        more.put(name, value.toString());
        return new BuildRunner(build, more);
    }

    /**
     * Runs a program with the JVM options that the build's own launcher gives to a node, and returns its figures.
     *
     * @param options additional options, which take precedence.
     */
    public Map<Figure, Double> runAsNode(final Class<?> program, final List<String> options)
            throws IOException, InterruptedException {
        // Java treats the first non-option argument as the main class, so ours overrides the launcher's.
        final String words = settings.getOrDefault("EXCHANGE_JAVA_OPTS", "") + " " + String.join(" ", options);
        return with("EXCHANGE_JAVA_OPTS", words + " " + program.getName())
                .start(program, List.of(build.launcher().toString(), "node"));
    }

    /** Runs a program with the given JVM options alone, and returns its figures. */
    public Map<Figure, Double> run(final Class<?> program, final String options)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options.split(" ")));
        command.addAll(Machine.accessOptions());
        command.add(program.getName());
        return start(program, command);
    }

    private Map<Figure, Double> start(final Class<?> program, final List<String> command)
            throws IOException, InterruptedException {
        final ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(settings);
        builder.environment().putAll(Distribution.SAME_JDK);
        builder.environment().put("EXCHANGE_HOME", build.home().toString());
        builder.environment().put("CLASSPATH", location(program) + File.pathSeparator + build.classPath());
        final Map<Figure, Double> figures = new LinkedHashMap<>();
        try (Cleanup cleanup = new Cleanup()) {
            final Process process = builder.start();
            cleanup.add(() -> stop(process));
            try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
                output.lines().forEach(line -> read(line, figures));
            }
            if (process.waitFor() != 0) {
                throw new IOException(program.getSimpleName() + " failed on " + build.home() + ": see above");
            }
        }
        return figures;
    }

    private static void read(final String line, final Map<Figure, Double> figures) {
        final Matcher figure = FIGURE.matcher(line);
        if (figure.matches()) {
            figures.put(new Figure(figure.group(1), figure.group(3)), Double.valueOf(figure.group(2)));
        } else {
            System.out.println("  " + line);
        }
    }

    private static Path location(final Class<?> program) {
        return Path.of(URI.create(
                program.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    /** Sends SIGTERM first, so that the program can stop its nodes and delete their data. */
    private static void stop(final Process process) throws InterruptedException {
        process.destroy();
        if (!process.waitFor(STOP_TIMEOUT_S, TimeUnit.SECONDS)) {
            process.destroyForcibly();
        }
    }
}
