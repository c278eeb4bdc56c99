package io.unidatum.exchange.benchmarks.settlement;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import io.unidatum.exchange.benchmarks.engine.TradeFlow;
import io.unidatum.exchange.benchmarks.runner.BuildProgram;
import io.unidatum.exchange.benchmarks.runner.BuildRunner;
import io.unidatum.exchange.benchmarks.runner.Contender;
import io.unidatum.exchange.benchmarks.runner.JournalFile;
import io.unidatum.exchange.benchmarks.runner.Turns;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Entry point of the {@code settlement} benchmark. Each build settles in a JVM of its own, with its own PostgreSQL and
 * a DeCoin node in a further process.
 */
public final class SettlementBenchmark {
    public static final String NAME = "settlement";

    private static final Map<String, String> DEFAULTS = Map.of("JVM_PROFILE", "server");

    /** The state machine shares the adapter's heap, and the journal is in direct memory. */
    private static final List<String> OPTIONS = List.of("-Xms512m", "-Xmx768m", "-XX:MaxDirectMemorySize=8g");

    private static final int CHECKED_TRADES = 20_000;

    private final Settings settings = Settings.ofEnvironment().withDefaults(DEFAULTS);
    private final List<SettlementPart> parts = settings.parts(List.of(SettlementPart.values()));

    private SettlementBenchmark() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException, SQLException {
        final SettlementBenchmark benchmark = new SettlementBenchmark();
        BuildRunner.runAndExit(benchmark.settings, BuildRunner.Access.CLASSES, benchmark::run);
    }

    /** Records the beginning of the endless flow of trades that all parts share. */
    public static void generate(final Settings settings, final Path folder) throws IOException {
        try (JournalFile journal = new JournalFile(folder.resolve("trades"))) {
            final TradeFlow flow = new TradeFlow(journal, accounts(settings), settings.number("SEED", 1, 0));
            flow.open(TestExchange.FLOAT);
            for (int i = 0; i < CHECKED_TRADES; i++) {
                flow.trade();
            }
        }
    }

    static int accounts(final Settings settings) {
        return settings.count("ACCOUNTS", 1_000, 2);
    }

    private boolean run(final BuildRunner runner) throws IOException, InterruptedException, SQLException {
        System.out.println("Measured: from the trade's time in the journal to the node's answer to the last transfer"
                + " of the batch that covers it. The state machine and the ledger adapter share a JVM, and the journal"
                + " is handed over in memory. The development node has a process of its own.");
        if (runner.hasEarlierBuild()) {
            runner.generateFlows(NAME, settings);
        }
        final List<TurnResults> results = new ArrayList<>();
        for (final SettlementPart part : parts) {
            results.add(runner.compare(1, contender -> start(contender, part)));
        }
        results.forEach(each -> each.printFigures("settlement."));
        results.forEach(TurnResults::printTable);
        return true;
    }

    private Turns start(final Contender contender, final SettlementPart part) throws IOException, InterruptedException {
        final Path folder = contender.cleanup().folder(settings, "bench-settlement");
        final Path log = folder.resolve("node.log");
        return new BuildProgram(contender, MeasuredSettlementProgram.class, settings)
                .with("PART", part)
                .with("NODE_URL", NodeProgram.start(part.nodeRate(settings), settings, log, contender.cleanup()))
                .with("NODE_LOG", log)
                .startWithPostgres("ledger", OPTIONS, folder);
    }
}
