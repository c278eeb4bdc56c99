package io.unidatum.exchange.benchmarks;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs one of this build's benchmark programs on the jars of any build, so that all builds are measured by the same
 * code. Such a program must not touch a class or member that the build lacks. The JVM links them on first use, so a
 * check of {@code EncodingVersions.LAST} suffices. A class may have {@linkplain MovedClasses another package} there.
 *
 * @param settings the program's environment.
 */
public record BuildRunner(Distribution build, Map<String, String> settings) {
    /** Returns a runner with one more setting. */
    public BuildRunner with(final String name, final Object value) {
        final Map<String, String> more = new LinkedHashMap<>(settings);
        more.put(name, value.toString());
        return new BuildRunner(build, more);
    }

    /**
     * Starts a program with the JVM options that the build's own launcher gives to a component.
     *
     * @param component such as {@code node} or {@code ledger}.
     * @param options additional options, which take precedence.
     * @param label precedes each line of its output.
     */
    public RunningProgram startAs(
            final String component,
            final Class<?> program,
            final List<String> options,
            final String label,
            final Cleanup cleanup)
            throws IOException {
        // Java treats the first non-option argument as the main class, so ours overrides the launcher's.
        final String words = settings.getOrDefault("EXCHANGE_JAVA_OPTS", "") + " " + String.join(" ", options);
        return with("EXCHANGE_JAVA_OPTS", words + " " + program.getName())
                .start(program, List.of(build.launcher().toString(), component), label, cleanup);
    }

    /** Runs a program with the given JVM options alone, and returns its figures. */
    public Map<Figure, Double> run(final Class<?> program, final String options)
            throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options.split(" ")));
        command.addAll(Machine.accessOptions());
        command.add(program.getName());
        try (Cleanup cleanup = new Cleanup()) {
            return start(program, command, "", cleanup).figures();
        }
    }

    private RunningProgram start(
            final Class<?> program, final List<String> command, final String label, final Cleanup cleanup)
            throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(settings);
        builder.environment().putAll(Distribution.SAME_JDK);
        builder.environment().put("EXCHANGE_HOME", build.home().toString());
        builder.environment().put("CLASSPATH", programs(program, cleanup) + File.pathSeparator + build.classPath());
        final String failure = program.getSimpleName() + " failed on " + build.home() + ": see above";
        return new RunningProgram(builder, failure, "  " + label, cleanup);
    }

    /** Returns the jar with the program, adapted to the build unless it is a part of it. */
    private Path programs(final Class<?> program, final Cleanup cleanup) throws IOException {
        final Path jar = location(program);
        if (Files.isDirectory(jar) || jar.startsWith(build.home().toRealPath())) {
            return jar;
        }
        final Path copy = cleanup.folder(new Settings(Map.of()), "bench-jar").resolve(jar.getFileName());
        MovedClasses.adapt(jar, build.classPath(), copy);
        return copy;
    }

    private static Path location(final Class<?> program) {
        return Path.of(URI.create(
                program.getProtectionDomain().getCodeSource().getLocation().toString()));
    }
}
