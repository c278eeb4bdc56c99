package io.unidatum.exchange.benchmarks.catalogue;

import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.cluster.DurableClusterBenchmark;
import io.unidatum.exchange.benchmarks.engine.EngineBenchmark;
import io.unidatum.exchange.benchmarks.ledger.LedgerBenchmark;
import io.unidatum.exchange.benchmarks.runner.BuildBenchmarks;
import io.unidatum.exchange.benchmarks.settlement.SettlementBenchmark;
import java.io.IOException;
import java.nio.file.Path;

/** Generates a benchmark's flows on this build's state machine. The runners of later builds start it by this name. */
public final class GeneratorProgram {
    private GeneratorProgram() {}

    public static void main(final String[] arguments) throws IOException {
        final Settings settings = Settings.ofEnvironment();
        final Path folder = Path.of(settings.word(BuildBenchmarks.FLOWS, ""));
        final String benchmark = settings.word(BuildBenchmarks.BENCHMARK, "");
        switch (benchmark) {
            case EngineBenchmark.NAME -> EngineBenchmark.generate(settings, folder);
            case DurableClusterBenchmark.NAME -> DurableClusterBenchmark.generate(settings, folder);
            case LedgerBenchmark.NAME -> LedgerBenchmark.generate(settings, folder);
            case SettlementBenchmark.NAME -> SettlementBenchmark.generate(settings, folder);
            default -> throw new IllegalArgumentException("this build has no flows for the benchmark " + benchmark);
        }
    }
}
