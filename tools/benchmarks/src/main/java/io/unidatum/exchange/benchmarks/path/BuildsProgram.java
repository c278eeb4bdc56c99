package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Entry point of the {@code path} benchmark with {@code FROM}: an earlier build and this one take turns. */
public final class BuildsProgram {
    private static final String PREFIX = "path.durable.";

    private final Settings settings = Settings.ofEnvironment();
    private final int turns = settings.count("TURNS", 3, 1);
    private int repeatedTurns;

    private BuildsProgram() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException, SQLException {
        Machine.print();
        final BuildsProgram program = new BuildsProgram();
        final TurnResults results;
        try (Cleanup cleanup = new Cleanup()) {
            results = program.run(cleanup);
        }
        results.printTable();
        results.printFigures(PREFIX);
        Figures.print(PREFIX + "repeated_turns", program.repeatedTurns, "turns");
        if (!results.isValid(Turn.NOT_ACCEPTED)) {
            System.out.println("The figures are not valid: the exchange rejected too many orders.");
        }
        System.exit(results.isValid(Turn.NOT_ACCEPTED) ? 0 : 1);
    }

    private TurnResults run(final Cleanup cleanup) throws IOException, InterruptedException, SQLException {
        final String from = settings.word("FROM", "none");
        final Distribution earlier = Distribution.earlier(settings, cleanup);
        final Distribution own = Distribution.own();
        Distribution.prepare(settings, earlier, own);
        final List<Map<Figure, Double>> ownTurns = new ArrayList<>();
        final List<Map<Figure, Double>> earlierTurns = new ArrayList<>();
        for (int turn = 1; turn <= turns; turn++) {
            if (earlier != null) {
                System.out.println("Turn " + turn + " of " + turns + ": " + from);
                earlierTurns.add(measure(earlier));
            }
            System.out.println("Turn " + turn + " of " + turns + ": this build");
            ownTurns.add(measure(own));
        }
        return new TurnResults(ownTurns, earlierTurns);
    }

    /** Repeats a failed turn once, so that a port taken by another program does not void the other turns. */
    private Map<Figure, Double> measure(final Distribution build)
            throws IOException, InterruptedException, SQLException {
        final Turn turn = new Turn(settings);
        try {
            return turn.run(build);
        } catch (final IOException | SQLException | RuntimeException ex) {
            System.out.println("The turn failed and is repeated: " + ex);
            repeatedTurns++;
            return new Turn(settings).run(build);
        }
    }
}
