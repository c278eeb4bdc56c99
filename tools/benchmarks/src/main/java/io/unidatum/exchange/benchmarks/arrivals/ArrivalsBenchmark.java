package io.unidatum.exchange.benchmarks.arrivals;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import io.unidatum.exchange.benchmarks.path.DurableExchange;
import io.unidatum.exchange.benchmarks.runner.BuildRunner;
import io.unidatum.exchange.benchmarks.runner.Contender;
import io.unidatum.exchange.benchmarks.runner.Turns;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * Entry point of the {@code arrivals} benchmark. A build's turn is the whole life of an exchange, because a second
 * exchange would take CPU time even at rest, and one that is suspended would time out.
 */
public final class ArrivalsBenchmark {
    private final Settings settings = Settings.ofEnvironment();
    private final ArrivalsPlan plan = ArrivalsPlan.of(settings);
    private final int rounds = settings.count("TURNS", 3, 1);

    private ArrivalsBenchmark() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException, SQLException {
        final ArrivalsBenchmark benchmark = new ArrivalsBenchmark();
        BuildRunner.runAndExit(benchmark.settings, BuildRunner.Access.PROTOCOLS, benchmark::run);
    }

    private boolean run(final BuildRunner runner) throws IOException, InterruptedException, SQLException {
        runner.prepareClassCaches();
        final TurnResults results = runner.compare(rounds, contender -> Turns.of(List.of(() -> measure(contender))));
        results.printFigures("arrivals.");
        results.printTable();

        final boolean isValid = results.areBothValid(ArrivalsTurn.NOT_ACCEPTED);
        if (!isValid) {
            System.out.println("The figures are not valid: an exchange rejected too many orders.");
        }
        return isValid;
    }

    private void measure(final Contender contender) throws IOException, InterruptedException {
        System.out.println("Starting the exchange: " + contender.name());
        try (Cleanup cleanup = new Cleanup()) {
            final DurableExchange exchange =
                    DurableExchange.start(contender.build(), cleanup.folder(settings, "bench-arrivals"), cleanup);
            contender.figures().putAll(new ArrivalsTurn(exchange, plan).run());
        }
    }
}
