package io.unidatum.exchange.benchmarks.page;

import io.unidatum.exchange.benchmarks.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Entry point of {@code bench NAME=page}: measures what the run's folder lacks, then writes the manual's figures. */
public final class PageProgram {
    private PageProgram() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        try {
            run(Settings.ofEnvironment(), new Build(Path.of(System.getenv("EXCHANGE_HOME"))));
        } catch (final IllegalArgumentException | IllegalStateException ex) {
            System.out.println(ex.getMessage());
            System.out.println("FAILED: the page was not written");
            System.exit(1);
        }
    }

    private static void run(final Settings settings, final Build current) throws IOException, InterruptedException {
        final ManualFigures manual = ManualFigures.above(current.home());
        final Path defaultFolder = manual.repository().resolve("target/benchmarks/" + current.commit());
        final RunFolder folder = new RunFolder(
                Path.of(settings.word("RUN", defaultFolder.toString())).toAbsolutePath());
        final List<BenchmarkExecution> steps = manual.steps();
        final int pending = folder.pending(steps).size();
        System.out.println("RUN=" + folder.path() + ": " + pending + " of " + steps.size() + " steps to measure");

        if (pending > 0) {
            new StepRunner(folder, current).run(steps);
        }
        manual.write(folder.read(steps), folder.path().resolve(ManualFigures.CURVE));
        System.out.println("Wrote the tables, the chart, the README's figures and sizing in " + manual.repository());
    }
}
