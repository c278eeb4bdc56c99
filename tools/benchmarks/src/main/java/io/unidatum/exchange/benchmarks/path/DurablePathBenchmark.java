package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import io.unidatum.exchange.benchmarks.runner.BuildRunner;
import io.unidatum.exchange.benchmarks.runner.Contender;
import io.unidatum.exchange.benchmarks.runner.Turns;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * Entry point of the {@code path} benchmark with {@code FROM}. A build's turn is the whole life of an exchange, because
 * its start, its memory and its cost at rest are among the figures.
 */
public final class DurablePathBenchmark {
    private static final String PREFIX = "path.durable.";

    /**
     * The orders of concurrent clients interleave differently each time, so only the trades per order are comparable.
     */
    private static final double TRADES_TOLERANCE = 0.05;

    private final Settings settings = Settings.ofEnvironment();
    private final int rounds = settings.count("TURNS", 3, 1);
    private int repeatedTurns;

    private DurablePathBenchmark() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException, SQLException {
        final DurablePathBenchmark benchmark = new DurablePathBenchmark();
        BuildRunner.runAndExit(benchmark.settings, BuildRunner.Access.PROTOCOLS, benchmark::run);
    }

    /** Returns whether both builds made about as many trades per order under each full load. */
    static boolean haveSameTrades(final TurnResults results) {
        for (int round = 0; round < results.earlier().size(); round++) {
            for (final Figure figure : results.own().get(round).keySet()) {
                final double own = results.own().get(round).get(figure);
                final double earlier = results.earlier().get(round).getOrDefault(figure, 0.0);
                if (figure.name().endsWith(Turn.TRADES) && Math.abs(own - earlier) > TRADES_TOLERANCE * earlier) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean run(final BuildRunner runner) throws IOException, InterruptedException, SQLException {
        runner.prepareClassCaches();
        final TurnResults results = runner.compare(rounds, contender -> Turns.of(List.of(() -> measure(contender))));
        results.printTable();
        results.printFigures(PREFIX);
        Figures.print(PREFIX + "repeated_turns", repeatedTurns, "turns");
        if (!results.isValid(Turn.NOT_ACCEPTED)) {
            System.out.println("The figures are not valid: the exchange rejected too many orders.");
            return false;
        }
        if (!haveSameTrades(results)) {
            System.out.println("The figures are not valid: the builds made different numbers of trades per order.");
            return false;
        }
        return true;
    }

    /** Repeats a failed turn once, so that a port taken by another program does not void the other turns. */
    private void measure(final Contender contender) throws IOException, InterruptedException, SQLException {
        System.out.println("Starting the exchange: " + contender.name());
        final Turn turn = new Turn(settings);
        try {
            contender.figures().putAll(turn.run(contender.build()));
        } catch (final IOException | SQLException | RuntimeException ex) {
            System.out.println("The turn failed and is repeated: " + ex);
            repeatedTurns++;
            contender.figures().putAll(new Turn(settings).run(contender.build()));
        }
    }
}
