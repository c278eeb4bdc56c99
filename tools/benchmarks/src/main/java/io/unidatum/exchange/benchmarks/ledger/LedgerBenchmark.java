package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import io.unidatum.exchange.benchmarks.engine.JournalVenue;
import io.unidatum.exchange.benchmarks.engine.Traffic;
import io.unidatum.exchange.benchmarks.runner.BuildProgram;
import io.unidatum.exchange.benchmarks.runner.BuildRunner;
import io.unidatum.exchange.benchmarks.runner.Contender;
import io.unidatum.exchange.benchmarks.runner.JournalFile;
import io.unidatum.exchange.benchmarks.runner.Turns;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Entry point of the {@code ledger} benchmark. Each build writes the flows in a JVM and a PostgreSQL of its own. */
public final class LedgerBenchmark {
    public static final String NAME = "ledger";

    private static final Map<String, String> DEFAULTS = Map.of("JVM_PROFILE", "server");

    /** The generated journal is in direct memory. */
    private static final List<String> OPTIONS = List.of("-XX:MaxDirectMemorySize=8g");

    /** The share of the paced rate that a build must reach. It allows for the time to commit each turn's last batch. */
    private static final double SUSTAINED_SHARE = 0.75;

    private static final int VALID_MS = 100;
    private static final int CHECKED_TICKS = 6_000;
    private static final int CHECKED_ORDERS_PER_TICK = 20;

    private final Settings settings = Settings.ofEnvironment().withDefaults(DEFAULTS);
    private final int rate = rate(settings);
    private final int rounds = settings.count("ROUNDS", 1, 1);

    private LedgerBenchmark() {
        // A wrong setting is reported before an earlier build is compiled.
        LedgerPart.chosen(settings);
        LoadKind.chosen(settings);
        stages(settings);
    }

    public static void main(final String[] arguments) throws IOException, InterruptedException, SQLException {
        final LedgerBenchmark benchmark = new LedgerBenchmark();
        BuildRunner.runAndExit(benchmark.settings, BuildRunner.Access.CLASSES, benchmark::run);
    }

    /** Records the beginning of each flow. The flows are endless, and a faster build gets further in them. */
    public static void generate(final Settings settings, final Path folder) throws IOException {
        final long seed = settings.number("SEED", 1, 0);
        for (final LedgerPart part :
                LedgerPart.chosen(settings).stream().filter(LedgerPart::isFlow).toList()) {
            try (JournalFile journal = new JournalFile(folder.resolve(part.label()))) {
                final TraderFlow flow = part.flow(seed);
                final JournalVenue venue =
                        new JournalVenue(journal, flow.accounts(), flow.markets(), traffic(settings), seed);
                for (int tick = 0; tick < CHECKED_TICKS; tick++) {
                    for (int order = 0; order < CHECKED_ORDERS_PER_TICK; order++) {
                        flow.next(venue);
                    }
                    venue.advance(GeneratedJournal.TICK_NS);
                }
            }
        }
    }

    static Traffic traffic(final Settings settings) {
        return Traffic.of(settings, VALID_MS);
    }

    /** Returns the orders per second of the paced load. */
    static int rate(final Settings settings) {
        return settings.count("RATE", 4_000, GeneratedJournal.TICKS_PER_SECOND);
    }

    /** Returns how often each flow repeats its loads in the same database. */
    static int stages(final Settings settings) {
        return settings.count("STAGES", 1, 1);
    }

    /** Returns whether both builds kept up with every paced load. */
    static boolean isSustained(final TurnResults results, final int rate) {
        final String suffix = LoadKind.PACED.label() + FlowRun.ORDERS_PER_SECOND;
        return Stream.concat(results.own().stream(), results.earlier().stream())
                .flatMap(figures -> figures.entrySet().stream())
                .filter(figure -> figure.getKey().name().endsWith(suffix))
                .allMatch(figure -> figure.getValue() >= SUSTAINED_SHARE * rate);
    }

    private boolean run(final BuildRunner runner) throws IOException, InterruptedException, SQLException {
        if (runner.hasEarlierBuild()) {
            runner.generateFlows(NAME, settings);
        }
        final TurnResults results = runner.compare(rounds, this::start);
        results.printFigures("ledger.");
        results.printTable();
        final boolean isValid = isSustained(results, rate);
        if (!isValid) {
            System.out.println("The paced figures are not valid: a build did not sustain the load. Lower RATE.");
        }
        return isValid;
    }

    private Turns start(final Contender contender) throws IOException {
        return new BuildProgram(contender, MeasuredLedgerProgram.class, settings)
                .startWithPostgres("ledger", OPTIONS, contender.cleanup().folder(settings, "bench-ledger"));
    }
}
