package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.BuildRunner;
import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.RunningProgram;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Entry point of the {@code ledger} benchmark. Each build writes the flows in a JVM and a PostgreSQL of its own. With
 * {@code FROM}, an earlier build and this one take turns.
 */
public final class LedgerProgram {
    private static final Map<String, String> DEFAULTS = Map.of("JVM_PROFILE", "server");

    /** The generated journal is in direct memory. */
    private static final List<String> OPTIONS = List.of("-XX:MaxDirectMemorySize=8g");

    /** The share of the paced rate that a build must reach, with the time to commit each turn's last batch. */
    private static final double SUSTAINED_SHARE = 0.75;

    private LedgerProgram() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Machine.print();
        final Settings settings = Settings.ofEnvironment().withDefaults(DEFAULTS);
        // A wrong setting is reported before an earlier build is compiled.
        LedgerPart.chosen(settings);
        LoadKind.chosen(settings);
        final int rate = rate(settings);
        final TurnResults results;
        try (Cleanup cleanup = new Cleanup()) {
            results = run(settings, cleanup);
        }
        results.printFigures("ledger.");
        results.printTable();
        final boolean isValid = isSustained(results, rate);
        if (!isValid) {
            System.out.println("The paced figures are not valid: a build did not sustain the load. Lower RATE.");
        }
        System.exit(isValid ? 0 : 1);
    }

    /** Returns the orders per second of the paced load. */
    static int rate(final Settings settings) {
        return settings.count("RATE", 4_000, GeneratedJournal.TICKS_PER_SECOND);
    }

    /** Returns whether both builds kept up with every paced load. */
    static boolean isSustained(final TurnResults results, final int rate) {
        final String suffix = LoadKind.PACED.label() + FlowRun.ORDERS_PER_SECOND;
        return Stream.concat(results.own().stream(), results.earlier().stream())
                .flatMap(figures -> figures.entrySet().stream())
                .filter(figure -> figure.getKey().name().endsWith(suffix))
                .allMatch(figure -> figure.getValue() >= SUSTAINED_SHARE * rate);
    }

    private static TurnResults run(final Settings settings, final Cleanup cleanup)
            throws IOException, InterruptedException {
        final Distribution earlier = Distribution.earlier(settings, cleanup);
        final List<RunningProgram> programs = new ArrayList<>();
        programs.add(start(Distribution.own(), "", settings, cleanup));
        if (earlier != null) {
            programs.add(start(earlier, "earlier build: ", settings, cleanup));
        }
        RunningProgram.takeTurns(programs);
        final List<Map<Figure, Double>> figures = new ArrayList<>();
        for (final RunningProgram program : programs) {
            figures.add(program.figures());
        }
        return new TurnResults(figures.subList(0, 1), figures.subList(1, figures.size()));
    }

    private static RunningProgram start(
            final Distribution build, final String label, final Settings settings, final Cleanup cleanup)
            throws IOException {
        return new BuildRunner(build, settings.asMap())
                .with("FOLDER", cleanup.folder(settings, "bench-ledger"))
                .startAs("ledger", MeasuredLedgerProgram.class, OPTIONS, label, cleanup);
    }
}
