package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import io.unidatum.exchange.benchmarks.runner.BuildRunner;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Entry point of the {@code feed} benchmark: the bare parts, this build alone, and then beside an earlier build. */
public final class FeedProgram {
    private final Settings settings = Settings.ofEnvironment();
    private final FeedPlan plan = FeedPlan.of(settings);
    private final int turns = settings.count("TURNS", 1, 1);
    private final TurnResults limits = new TurnResults(new ArrayList<>(), List.of());
    private final TurnResults alone = new TurnResults(new ArrayList<>(), List.of());

    private FeedProgram() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException, SQLException {
        final FeedProgram program = new FeedProgram();
        BuildRunner.runAndExit(program.settings, BuildRunner.Access.PROTOCOLS, program::run);
    }

    private boolean run(final BuildRunner runner) throws IOException, InterruptedException, SQLException {
        runner.prepareClassCaches();
        for (int turn = 1; turn <= turns; turn++) {
            measureAlone("Turn " + turn + " of " + turns + ": ");
        }
        // The benchmarks' page shows both profiles, so their figures need different names.
        final String prefix = settings.word("JVM_PROFILE", "small").equals("server") ? "feed.server." : "feed.";
        print(prefix, limits);
        print(prefix, alone);
        if (runner.hasEarlierBuild()) {
            System.out.println("This build beside " + settings.word("FROM", ""));
            print(prefix + "compared.", runner.compare(turns, contender -> FeedSlices.of(contender, settings, plan)));
        }
        return true;
    }

    private void measureAlone(final String heading) throws IOException, InterruptedException {
        System.out.println(heading + "the bare parts");
        final FeedFigures bare = FeedLimits.measure(settings, plan);
        limits.own().add(bare.asMap());
        System.out.println(heading + "this build");
        try (Cleanup cleanup = new Cleanup()) {
            final FeedExchange own = new FeedExchange(Distribution.own(), plan.cases(), settings, plan, cleanup);
            alone.own().add(FeedTurn.measure(own, plan, bare).asMap());
        }
    }

    private static void print(final String prefix, final TurnResults results) {
        results.printFigures(prefix);
        results.printTable(figure -> !figure.name().endsWith("_samples"));
    }
}
