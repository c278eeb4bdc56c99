package io.unidatum.exchange.benchmarks.runner;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;

/** Finds the benchmark programs of a build. */
public final class BuildBenchmarks {
    /** The generator's setting for the name of the benchmark. */
    public static final String BENCHMARK = "BENCH_NAME";

    /** The generator's setting for the folder into which it writes. */
    public static final String FLOWS = "BENCH_FLOWS";

    private static final String GENERATOR = "io.unidatum.exchange.benchmarks.catalogue.GeneratorProgram";
    private static final String GENERATOR_OPTIONS = "-Xms512m -Xmx4g -XX:+UseParallelGC -XX:+UseTransparentHugePages";

    private BuildBenchmarks() {}

    /** Returns the build that {@code FROM} names. A commit that is too old is refused before it is compiled. */
    static Distribution locate(final String from, final Cleanup cleanup) throws IOException, InterruptedException {
        final boolean isCommit = !Files.isDirectory(Path.of(from));
        if (isCommit && commitLacks(from, GENERATOR)) {
            throw tooOld(from);
        }
        final Distribution build = Distribution.earlier(from, cleanup);
        if (!contains(build, GENERATOR)) {
            throw tooOld(from);
        }
        return build;
    }

    /** Starts the program that writes a benchmark's flows into the contender's folder. */
    static RunningProgram startGenerator(final Contender contender, final String benchmark, final Settings settings)
            throws IOException, InterruptedException {
        Files.createDirectories(contender.flows());
        return new BuildProgram(contender, GENERATOR, settings)
                .with(BENCHMARK, benchmark)
                .with(FLOWS, contender.flows())
                .start(GENERATOR_OPTIONS);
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
                + " Name version 0.5.0 or later, with its benchmarks.");
    }

    private static Output run(final String... command) throws IOException, InterruptedException {
        final Process process =
                new ProcessBuilder(List.of(command)).redirectErrorStream(true).start();
        final String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Output(process.waitFor() == 0, text.strip());
    }

    private record Output(boolean isSuccess, String text) {}
}
