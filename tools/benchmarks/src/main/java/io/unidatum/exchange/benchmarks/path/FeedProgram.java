package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Entry point of the {@code feed} benchmark: the bare parts, this build alone, and then beside an earlier build. */
public final class FeedProgram {
    private final Settings settings = Settings.ofEnvironment();
    private final FeedPlan plan = FeedPlan.of(settings);
    private final TurnResults limits = new TurnResults(new ArrayList<>(), List.of());
    private final TurnResults alone = new TurnResults(new ArrayList<>(), List.of());
    private final TurnResults compared = new TurnResults(new ArrayList<>(), new ArrayList<>());

    private FeedProgram() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Machine.print();
        new FeedProgram().run();
        System.exit(0);
    }

    private void run() throws IOException, InterruptedException {
        try (Cleanup cleanup = new Cleanup()) {
            final Distribution earlier = Distribution.earlier(settings, cleanup);
            Distribution.prepare(settings, earlier, Distribution.own());
            final int turns = settings.count("TURNS", 1, 1);
            for (int turn = 1; turn <= turns; turn++) {
                runTurn("Turn " + turn + " of " + turns + ": ", earlier);
            }
        }
        // The benchmarks' page shows both profiles, so their figures need different names.
        final String prefix = settings.word("JVM_PROFILE", "small").equals("server") ? "feed.server." : "feed.";
        print(prefix, limits);
        print(prefix, alone);
        if (!compared.own().isEmpty()) {
            print(prefix + "compared.", compared);
        }
    }

    private void runTurn(final String heading, final Distribution earlierBuild)
            throws IOException, InterruptedException {
        System.out.println(heading + "the bare parts");
        final FeedFigures bare = FeedLimits.measure(settings, plan);
        limits.own().add(bare.asMap());
        System.out.println(heading + "this build");
        try (Cleanup cleanup = new Cleanup()) {
            final FeedExchange own = new FeedExchange(Distribution.own(), plan.cases(), settings, plan, cleanup);
            alone.own().add(FeedTurn.measure(own, plan, bare).asMap());
        }
        if (earlierBuild != null) {
            System.out.println(heading + "this build beside " + settings.word("FROM", ""));
            compareWith(earlierBuild);
        }
    }

    /** This build starts afresh, or it would have had more time than the other to compile its code. */
    private void compareWith(final Distribution earlierBuild) throws IOException, InterruptedException {
        final List<FeedCase> cases = plan.comparedCases();
        try (Cleanup cleanup = new Cleanup()) {
            final FeedExchange own = new FeedExchange(Distribution.own(), cases, settings, plan, cleanup);
            final FeedExchange earlier = new FeedExchange(earlierBuild, cases, settings, plan, cleanup);
            final FeedComparison comparison = new FeedComparison(plan, own, earlier);
            comparison.run();
            compared.own().add(comparison.own().asMap());
            compared.earlier().add(comparison.earlier().asMap());
        }
    }

    private static void print(final String prefix, final TurnResults results) {
        results.printFigures(prefix);
        results.printTable(figure -> !figure.name().endsWith("_samples"));
    }
}
