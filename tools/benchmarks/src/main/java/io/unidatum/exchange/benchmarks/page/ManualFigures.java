package io.unidatum.exchange.benchmarks.page;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files of the repository that a run reads and writes. They are read when needed, so an edit needs no build. */
record ManualFigures(Path repository) {
    /** The file name of the latency curve, in the run's folder and among the manual's images. */
    static final String CURVE = "latency-curve.svg";

    private static final Path SOURCES = Path.of("tools", "benchmarks", "page");
    private static final Pattern RECOVERY = Pattern.compile(
            "(?s)## Recovery times\n.*?\\[version (\\S+)].*?`leader-kill`[^\n]*\\| (\\S+) and (\\S+) ms \\|");

    /** Finds the repository in which a distribution was built. */
    static ManualFigures above(final Path distribution) {
        for (Path folder = distribution; folder != null; folder = folder.getParent()) {
            if (Files.isDirectory(folder.resolve(SOURCES))) {
                return new ManualFigures(folder);
            }
        }
        throw new IllegalStateException(distribution + " is outside the repository: run this benchmark with make");
    }

    List<BenchmarkExecution> steps() throws IOException {
        return BenchmarkExecution.parse(source("steps.txt"));
    }

    /** Writes the tables, the chart, and the figures of the README and of sizing. If one is missing, none changes. */
    void write(final Results results, final Path curve) throws IOException {
        final Path docs = repository.resolve("docs");
        final Path page = docs.resolve("contributors/benchmarks.md");
        final Path readme = repository.resolve("README.md");
        final Path sizing = docs.resolve("operators/capacity.md");
        addRecoveryTime(docs.resolve("contributors/drills.md"), results);
        final String tables = Template.render(source("tables.md"), results);
        final String pageText = MarkedBlocks.replace(Files.readString(page), tables);
        final String readmeText = withSection(readme, Template.render(source("readme.template.md"), results));
        final String sizingText = withSection(sizing, Template.render(source("sizing.template.md"), results));
        final byte[] picture = Files.readAllBytes(curve);

        Files.write(docs.resolve("images").resolve(CURVE), picture);
        Files.writeString(page, pageText);
        Files.writeString(readme, readmeText);
        Files.writeString(sizing, sizingText);
    }

    /** A drill measures the recovery time, so the templates take it from the page on drills. */
    private static void addRecoveryTime(final Path drills, final Results results) throws IOException {
        final Matcher row = RECOVERY.matcher(Files.readString(drills));
        if (!row.find()) {
            throw new IllegalStateException(drills + " needs a version and a row for leader-kill in 'Recovery times'");
        }
        results.addFact("recovery.version", row.group(1));
        results.addFact("recovery.median_ms", row.group(2));
        results.addFact("recovery.worst_ms", row.group(3));
    }

    /** Returns a file's text, in which the given section has replaced the one with the same heading. */
    private static String withSection(final Path file, final String section) throws IOException {
        final String heading = section.lines().findFirst().orElseThrow();
        final Matcher old = Pattern.compile("(?ms)^" + Pattern.quote(heading) + "\n.*?(?=\n^## )")
                .matcher(Files.readString(file));
        if (!old.find()) {
            throw new IllegalStateException(file + " needs a section '" + heading + "', followed by another section");
        }
        return old.replaceFirst(Matcher.quoteReplacement(section));
    }

    private String source(final String name) throws IOException {
        return Files.readString(repository.resolve(SOURCES).resolve(name));
    }
}
