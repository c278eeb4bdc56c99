package io.unidatum.exchange.benchmarks.runner;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Settings;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;

/**
 * Finds the benchmark programs of a build. Version 0.4.0 has the measured programs, but no generator, so an adapter
 * stands in for that. Older builds have neither.
 */
public final class BuildBenchmarks {
    /** The generator's setting for the name of the benchmark. */
    public static final String BENCHMARK = "BENCH_NAME";

    /** The generator's setting for the folder into which it writes. */
    public static final String FLOWS = "BENCH_FLOWS";

    private static final String PACKAGE = "io.unidatum.exchange.benchmarks.";
    private static final String GENERATOR = PACKAGE + "catalogue.GeneratorProgram";
    private static final String GENERATOR_OPTIONS = "-Xms512m -Xmx4g -XX:+UseParallelGC -XX:+UseTransparentHugePages";
    private static final String ADAPTER = "GeneratorAdapter";

    /** The measured program that was added last. A build that has it has all the others too. */
    private static final String MEASURED = PACKAGE + "settlement.MeasuredSettlementProgram";

    private BuildBenchmarks() {}

    /** Returns the build that {@code FROM} names. A commit that is too old is refused before it is compiled. */
    static Distribution locate(final String from, final Cleanup cleanup) throws IOException, InterruptedException {
        final boolean isCommit = !Files.isDirectory(Path.of(from));
        if (isCommit && commitLacks(from, MEASURED)) {
            throw tooOld(from);
        }
        final Distribution build = Distribution.earlier(from, cleanup);
        if (!contains(build, MEASURED)) {
            throw tooOld(from);
        }
        return build;
    }

    /** Starts the program that writes a benchmark's flows into the contender's folder. */
    static RunningProgram startGenerator(final Contender contender, final String benchmark, final Settings settings)
            throws IOException, InterruptedException {
        Files.createDirectories(contender.flows());
        final BuildProgram generator = contains(contender.build(), GENERATOR)
                ? new BuildProgram(contender, GENERATOR, settings)
                : adapter(contender, settings);
        return generator
                .with(BENCHMARK, benchmark)
                .with(FLOWS, contender.flows())
                .start(GENERATOR_OPTIONS);
    }

    /** The adapter is compiled against that build's jars, so it does not depend on any name in this build. */
    private static BuildProgram adapter(final Contender contender, final Settings settings)
            throws IOException, InterruptedException {
        final Path folder = contender.cleanup().folder(settings, "bench-adapter");
        final Path source = folder.resolve(ADAPTER + ".java");
        try (InputStream text = BuildBenchmarks.class.getResourceAsStream(ADAPTER + ".java")) {
            Files.copy(text, source);
        }
        final String jars = contender.build().classPath();
        final String javac =
                Path.of(System.getProperty("java.home"), "bin", "javac").toString();
        final Output compiled = run(javac, "-proc:none", "-cp", jars, "-d", folder.toString(), source.toString());
        if (!compiled.isSuccess()) {
            throw new ComparisonException("the adapter for version 0.4.0 does not fit "
                    + contender.build().home() + ": " + compiled.text());
        }
        return new BuildProgram(contender, PACKAGE + "engine." + ADAPTER, settings)
                .with("CLASSPATH", folder + File.pathSeparator + jars);
    }

    private static boolean contains(final Distribution build, final String className) throws IOException {
        for (final String jar : build.classPath().split(File.pathSeparator)) {
            if (Path.of(jar).getFileName().toString().startsWith("benchmarks-")) {
                try (ZipFile zip = new ZipFile(jar)) {
                    return zip.getEntry(className.replace('.', '/') + ".class") != null;
                }
            }
        }
        return false;
    }

    /** Returns false if there is no such commit, which is reported when it is to be compiled. */
    private static boolean commitLacks(final String commit, final String className)
            throws IOException, InterruptedException {
        final String home = Distribution.own().home().toString();
        final String file = "tools/benchmarks/src/main/java/" + className.replace('.', '/') + ".java";
        final Output listed = run("git", "-C", home, "ls-tree", "--full-tree", "--end-of-options", commit, file);
        return listed.isSuccess() && listed.text().isEmpty();
    }

    private static ComparisonException tooOld(final String from) {
        return new ComparisonException("FROM=" + from + " has no benchmarks that can take turns with this build's."
                + " Name version 0.4.0 or later, with its benchmarks."
                + " Only NAME=path and NAME=feed compare older builds.");
    }

    private static Output run(final String... command) throws IOException, InterruptedException {
        final Process process =
                new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
        final String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Output(process.waitFor() == 0, text.strip());
    }

    private record Output(boolean isSuccess, String text) {}
}
