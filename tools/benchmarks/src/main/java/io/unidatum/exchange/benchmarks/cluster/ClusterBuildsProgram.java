package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.BuildRunner;
import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figure;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Entry point of the {@code cluster} benchmark with {@code FROM}: an earlier build and this one take turns. */
public final class ClusterBuildsProgram {
    /** With less inlining, the load generator's compiler leaves the shared cores to the nodes sooner. */
    private static final String GENERATOR_OPTIONS =
            "-Xms256m -Xmx256m -XX:+UseSerialGC -XX:FreqInlineSize=70 -XX:InlineSmallCode=600";

    private static final Set<String> HEADLINES = Set.of(
            "saturated_per_second",
            "window_per_second",
            "single_p50_us",
            "saturated_bytes",
            "window_bytes",
            "half_p999_us");
    private static final Map<String, String> DEFAULTS = Map.of(
            "PART", "batch20,batch64,window,half,single",
            "FILE_SYNC_LEVEL", "1",
            "WARMUP_S", "24",
            "DURATION_S", "2");

    private ClusterBuildsProgram() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Machine.print();
        final TurnResults results;
        try (Cleanup cleanup = new Cleanup()) {
            results = run(Settings.ofEnvironment().withDefaults(DEFAULTS), cleanup);
        }
        results.printFigures("cluster.");
        results.printTable(figure -> HEADLINES.contains(figure.name()));
        final boolean isValid = results.isValid(MeasuredClusterProgram.NOT_ACCEPTED)
                && (results.earlier().isEmpty()
                        || new TurnResults(results.earlier(), List.of()).isValid(MeasuredClusterProgram.NOT_ACCEPTED));
        if (!isValid) {
            System.out.println("The figures are not valid: too many commands were not accepted. Raise VALID_MS.");
        }
        System.exit(isValid ? 0 : 1);
    }

    private static TurnResults run(final Settings settings, final Cleanup cleanup)
            throws IOException, InterruptedException {
        final int turns = settings.count("TURNS", 3, 1);
        final Distribution earlier = Distribution.earlier(settings, cleanup);
        Distribution.prepare(settings, earlier, Distribution.own());
        final Path cycle = Turn.generate(settings, cleanup);
        final TurnResults results = new TurnResults(new ArrayList<>(), new ArrayList<>());
        for (int turn = 1; turn <= turns; turn++) {
            Settings own = settings;
            if (earlier != null) {
                System.out.println("Turn " + turn + " of " + turns + ": " + settings.word("FROM", ""));
                final Map<Figure, Double> figures = measure(earlier, settings, cycle);
                results.earlier().add(figures);
                final long saturated = figures.getOrDefault(MeasuredClusterProgram.SATURATED, 0.0)
                        .longValue();
                own = settings.withDefaults(Map.of(ClusterPart.SATURATED, Long.toString(saturated)));
            }
            System.out.println("Turn " + turn + " of " + turns + ": this build");
            results.own().add(measure(Distribution.own(), own, cycle));
        }
        return results;
    }

    private static Map<Figure, Double> measure(final Distribution build, final Settings settings, final Path cycle)
            throws IOException, InterruptedException {
        return new BuildRunner(build, settings.asMap())
                .with(MeasuredClusterProgram.CYCLE, cycle)
                .run(MeasuredClusterProgram.class, GENERATOR_OPTIONS);
    }
}
