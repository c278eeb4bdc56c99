package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Entry point of the {@code feed} benchmark. The bare parts, an earlier build if any, and this build take turns. */
public final class FeedProgram {
    private FeedProgram() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Machine.print();
        final Settings settings = Settings.ofEnvironment();
        final TurnResults limits = new TurnResults(new ArrayList<>(), List.of());
        final TurnResults builds = new TurnResults(new ArrayList<>(), new ArrayList<>());
        try (Cleanup cleanup = new Cleanup()) {
            final Distribution earlier = Distribution.earlier(settings, cleanup);
            Distribution.prepare(settings, earlier, Distribution.own());
            final int turns = settings.count("TURNS", 1, 1);
            for (int turn = 1; turn <= turns; turn++) {
                final String heading = "Turn " + turn + " of " + turns + ": ";
                System.out.println(heading + "the bare parts");
                final Map<Figure, Double> bare = new FeedTurn(settings).measureLimits();
                limits.own().add(bare);
                if (earlier != null) {
                    System.out.println(heading + settings.word("FROM", ""));
                    builds.earlier().add(new FeedTurn(settings).measure(earlier, null));
                }
                System.out.println(heading + "this build");
                builds.own().add(new FeedTurn(settings).measure(Distribution.own(), bare));
            }
        }
        for (final TurnResults results : List.of(limits, builds)) {
            results.printFigures("feed.");
            results.printTable(figure -> !figure.name().endsWith("_samples"));
        }
        System.exit(0);
    }
}
