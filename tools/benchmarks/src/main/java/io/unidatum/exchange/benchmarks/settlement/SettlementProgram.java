package io.unidatum.exchange.benchmarks.settlement;

import io.unidatum.exchange.benchmarks.BuildRunner;
import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.RunningProgram;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Entry point of the {@code settlement} benchmark. Each build settles in a JVM of its own, with its own PostgreSQL and
 * a DeCoin node in a further process. With {@code FROM}, an earlier build and this one take turns.
 */
public final class SettlementProgram {
    private static final Map<String, String> DEFAULTS = Map.of("JVM_PROFILE", "server");

    /** The state machine shares the adapter's heap, and the journal is in direct memory. */
    private static final List<String> OPTIONS = List.of("-Xms512m", "-Xmx768m", "-XX:MaxDirectMemorySize=8g");

    private SettlementProgram() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Machine.print();
        System.out.println("Measured: from the trade's time in the journal to the node's answer to the last transfer"
                + " of the batch that covers it. The state machine and the ledger adapter share a JVM, and the journal"
                + " is handed over in memory. The development node has a process of its own.");
        final Settings settings = Settings.ofEnvironment().withDefaults(DEFAULTS);
        final List<SettlementPart> parts = settings.parts(List.of(SettlementPart.values()));
        final Map<Figure, Double> own = new LinkedHashMap<>();
        final Map<Figure, Double> earlier = new LinkedHashMap<>();
        try (Cleanup builds = new Cleanup()) {
            final Distribution earlierBuild = Distribution.earlier(settings, builds);
            for (final SettlementPart part : parts) {
                try (Cleanup cleanup = new Cleanup()) {
                    final RunningProgram first = start(Distribution.own(), "", part, settings, cleanup);
                    final List<RunningProgram> programs = new ArrayList<>(List.of(first));
                    if (earlierBuild != null) {
                        programs.add(start(earlierBuild, "earlier build: ", part, settings, cleanup));
                    }
                    RunningProgram.takeTurns(programs);
                    own.putAll(first.figures());
                    if (earlierBuild != null) {
                        earlier.putAll(programs.get(1).figures());
                    }
                }
            }
        }
        final TurnResults results = new TurnResults(List.of(own), earlier.isEmpty() ? List.of() : List.of(earlier));
        results.printFigures("settlement.");
        results.printTable();
    }

    private static RunningProgram start(
            final Distribution build,
            final String label,
            final SettlementPart part,
            final Settings settings,
            final Cleanup cleanup)
            throws IOException, InterruptedException {
        final Path folder = cleanup.folder(settings, "bench-settlement");
        final Path log = folder.resolve("node.log");
        return new BuildRunner(build, settings.asMap())
                .with("PART", part)
                .with("FOLDER", folder)
                .with("NODE_URL", NodeProgram.start(part.nodeRate(settings), settings, log, cleanup))
                .with("NODE_LOG", log)
                .startAs("ledger", MeasuredSettlementProgram.class, OPTIONS, label, cleanup);
    }
}
