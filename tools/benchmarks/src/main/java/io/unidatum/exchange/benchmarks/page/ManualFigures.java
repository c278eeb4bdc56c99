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
    private static final Pattern README_SECTION = Pattern.compile("(?ms)^## Figures\n.*?(?=\n^## )");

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

    /** Writes the page, its picture and the README's figures. If a result is missing, it changes none of them. */
    void write(final Results results, final Path curve) throws IOException {
        final String page = Template.render(source("benchmarks.template.md"), results);
        final String headlines = Template.render(source("readme.template.md"), results);
        final byte[] picture = Files.readAllBytes(curve);
        final Path readme = repository.resolve("README.md");
        final Matcher section = README_SECTION.matcher(Files.readString(readme));
        if (!section.find()) {
            throw new IllegalStateException(readme + " needs a section 'Figures', followed by another section");
        }

        final Path docs = repository.resolve("docs");
        Files.write(docs.resolve("images").resolve(CURVE), picture);
        Files.writeString(docs.resolve("contributors/benchmarks.md"), page);
        Files.writeString(readme, section.replaceFirst(Matcher.quoteReplacement(headlines)));
    }

    private String source(final String name) throws IOException {
        return Files.readString(repository.resolve(SOURCES).resolve(name));
    }
}
