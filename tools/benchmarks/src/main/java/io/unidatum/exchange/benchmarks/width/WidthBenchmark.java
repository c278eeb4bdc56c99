package io.unidatum.exchange.benchmarks.width;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import io.unidatum.exchange.benchmarks.runner.BuildRunner;
import io.unidatum.exchange.benchmarks.runner.Contender;
import io.unidatum.exchange.benchmarks.runner.Turns;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Entry point of the {@code width} benchmark. Each size has an exchange of its own, so that the JIT compilers have had
 * the same requests at both.
 */
public final class WidthBenchmark {
    private final Settings settings = Settings.ofEnvironment();
    private final Shape shape = Shape.of(settings);
    private final int rows = settings.count("ROWS", 20, 1);
    private final List<Script> scripts;
    private boolean hasErrors;

    private WidthBenchmark() throws IOException {
        final Pattern operations = Pattern.compile(settings.word("OPERATIONS", ""));
        scripts = Script.all().stream()
                .filter(script -> script.isSelectedBy(operations))
                .toList();
        if (scripts.isEmpty()) {
            throw new IllegalArgumentException(
                    "OPERATIONS=" + operations + " occurs in no name, such as rest.listFills");
        }
    }

    public static void main(final String[] arguments) throws IOException, InterruptedException, SQLException {
        final WidthBenchmark benchmark = new WidthBenchmark();
        BuildRunner.runAndExit(benchmark.settings, BuildRunner.Access.PROTOCOLS, benchmark::run);
    }

    private boolean run(final BuildRunner runner) throws IOException, InterruptedException, SQLException {
        runner.prepareClassCaches();
        final TurnResults results = runner.compare(1, contender -> Turns.of(List.of(() -> measure(contender))));
        results.printFigures("width.");
        if (runner.hasEarlierBuild()) {
            results.printTable(figure -> !figure.name().endsWith("_usual_ms"));
        }
        if (hasErrors) {
            System.out.println("FAILED: the operations that are marked ERROR have no figures");
        }

        return !hasErrors;
    }

    /** An earlier build may lack an operation, so its errors do not fail the run. */
    private void measure(final Contender contender) throws IOException, InterruptedException, SQLException {
        System.out.println("Starting the exchange: " + contender.name());
        final Ranking ranking = new Ranking(
                Survey.take(contender.build(), shape.tenth(), scripts, settings),
                Survey.take(contender.build(), shape, scripts, settings));
        ranking.print(rows);
        ranking.addTo(contender.figures());
        hasErrors |= !contender.isEarlier() && ranking.hasErrors();
    }
}
