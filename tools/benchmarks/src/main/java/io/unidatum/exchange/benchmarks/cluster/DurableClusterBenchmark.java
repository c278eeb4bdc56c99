package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.TurnResults;
import io.unidatum.exchange.benchmarks.runner.BuildProgram;
import io.unidatum.exchange.benchmarks.runner.BuildRunner;
import io.unidatum.exchange.benchmarks.runner.Contender;
import io.unidatum.exchange.benchmarks.runner.Turns;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/**
 * Entry point of the {@code cluster} benchmark with {@code FROM}. A build's turn is the whole life of a cluster,
 * because a second cluster would disturb the latencies even at rest.
 */
public final class DurableClusterBenchmark {
    public static final String NAME = "cluster";

    /** With less inlining, the load generator's compiler leaves the shared cores to the nodes sooner. */
    private static final String GENERATOR_OPTIONS =
            "-Xms256m -Xmx256m -XX:+UseSerialGC -XX:FreqInlineSize=70 -XX:InlineSmallCode=600";

    private static final String CYCLE_FILE = "mixed.cycle";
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

    private final Settings settings = Settings.ofEnvironment().withDefaults(DEFAULTS);
    private final int rounds = settings.count("TURNS", 3, 1);

    private DurableClusterBenchmark() {}

    public static void main(final String[] arguments) throws IOException, InterruptedException, SQLException {
        final DurableClusterBenchmark benchmark = new DurableClusterBenchmark();
        BuildRunner.runAndExit(benchmark.settings, BuildRunner.Access.CLASSES, benchmark::run);
    }

    /** Writes the flow. */
    public static void generate(final Settings settings, final Path folder) throws IOException {
        Turn.generate(settings, folder.resolve(CYCLE_FILE));
    }

    private boolean run(final BuildRunner runner) throws IOException, InterruptedException, SQLException {
        runner.prepareClassCaches();
        runner.generateFlows(NAME, settings);
        final TurnResults results = runner.compare(rounds, this::start);
        results.printFigures("cluster.");
        results.printTable(figure -> HEADLINES.contains(figure.name()));
        final boolean isValid = results.areBothValid(MeasuredClusterProgram.NOT_ACCEPTED);
        if (!isValid) {
            System.out.println("The figures are not valid: too many commands were not accepted. Raise VALID_MS.");
        }
        return isValid;
    }

    /** The earlier build goes first. Its saturated rate sets the load that both builds get in the part {@code half}. */
    private Turns start(final Contender contender) throws IOException {
        final Double saturated = contender.otherFigures().get(MeasuredClusterProgram.SATURATED);
        final Settings offered = saturated == null
                ? settings
                : settings.withDefaults(Map.of(LoadPattern.SATURATED, Long.toString(saturated.longValue())));
        return new BuildProgram(contender, MeasuredClusterProgram.class, offered)
                .with(MeasuredClusterProgram.CYCLE, contender.flows().resolve(CYCLE_FILE))
                .start(GENERATOR_OPTIONS);
    }
}
