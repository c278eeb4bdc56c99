package io.unidatum.exchange.benchmarks.engine;

import io.unidatum.exchange.benchmarks.Settings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;

/** Runs parts for {@link EngineBenchmark}. Later builds start it by this name. */
public final class MeasuredEngineProgram {
    /** The setting for the folder with the flows. */
    static final String CYCLES = "BENCH_CYCLES";

    private MeasuredEngineProgram() {}

    public static void main(final String[] arguments) throws IOException {
        final Settings settings = Settings.ofEnvironment();
        final Path folder = Path.of(settings.word(CYCLES, ""));
        System.out.println("Options "
                + String.join(" ", ManagementFactory.getRuntimeMXBean().getInputArguments()));
        for (final EnginePart part : settings.parts(List.of(EnginePart.values()))) {
            switch (part) {
                case STATE -> state(settings);
                case SUSTAINED -> Endurance.run(new OrderCycle(part.file(folder)), settings);
                default -> new Throughput(part.shape, new OrderCycle(part.file(folder)), settings).run();
            }
        }
    }

    private static void state(final Settings settings) {
        final int turns = settings.count("TURNS", 5, 1);
        final int encoding = Traffic.of(settings, 1).encoding();
        // Memory is measured first, because the direct buffers of an earlier state would be freed at an unknown time.
        new StateCost(settings.count("STATE_LARGE", 1_000_000, 100), "1m", turns, encoding).run(true);
        new StateCost(settings.count("STATE_SMALL", 100_000, 100), "100k", turns, encoding).run(false);
    }
}
