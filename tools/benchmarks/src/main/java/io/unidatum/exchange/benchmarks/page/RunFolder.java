package io.unidatum.exchange.benchmarks.page;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The outputs of a run, one file for each step. A file begins with the conditions of its measurement, as lines of the
 * form {@code FACT name text}. It is renamed from {@code .partial} to {@code .log} once its step has succeeded.
 */
record RunFolder(Path path) {
    /** Returns the steps that have not succeeded yet. */
    List<BenchmarkExecution> pending(final List<BenchmarkExecution> steps) {
        return steps.stream().filter(step -> !Files.exists(log(step))).toList();
    }

    /** Replaces the output of any previous attempt with the given facts, and returns the file to append to. */
    Path begin(final BenchmarkExecution step, final Map<String, String> facts) throws IOException {
        Files.createDirectories(path);
        return Files.write(
                partial(step),
                facts.entrySet().stream()
                        .map(fact -> "FACT " + fact.getKey() + " " + fact.getValue())
                        .sorted()
                        .toList());
    }

    void complete(final BenchmarkExecution step) throws IOException {
        Files.move(partial(step), log(step));
    }

    /** Reads the outputs of the steps that have succeeded. */
    Results read(final List<BenchmarkExecution> steps) throws IOException {
        final Results results = new Results();
        for (final BenchmarkExecution step : steps) {
            if (Files.exists(log(step))) {
                results.add(Files.readString(log(step)));
            }
        }
        return results;
    }

    /**
     * Checks that the run may be continued under the given conditions.
     *
     * @throws IllegalStateException if a step was measured under others.
     */
    void requireSame(final List<BenchmarkExecution> steps, final Map<String, String> conditions) throws IOException {
        final Results results = read(steps);
        conditions.forEach((name, current) -> {
            final Set<String> recorded = results.fact(name);
            if (!Set.of(current).containsAll(recorded)) {
                throw new IllegalStateException("%s was measured with %s %s, not [%s]: set RUN to a new folder"
                        .formatted(path, name, recorded, current));
            }
        });
    }

    private Path log(final BenchmarkExecution step) {
        return path.resolve(step.id() + ".log");
    }

    private Path partial(final BenchmarkExecution step) {
        return path.resolve(step.id() + ".partial");
    }
}
