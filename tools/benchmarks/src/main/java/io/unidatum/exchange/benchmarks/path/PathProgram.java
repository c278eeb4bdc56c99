package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Comparison;
import io.unidatum.exchange.benchmarks.Distribution;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Flush;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Means;
import io.unidatum.exchange.benchmarks.Memory;
import io.unidatum.exchange.benchmarks.ProcessorTimes;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.drills.exchange.RunningExchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Entry point of the {@code path} benchmark, in its own JVM. The exchange and the bare handler run alternately. Each
 * turn starts fresh processes, warms them up and runs all parts.
 */
public final class PathProgram {
    private static final int MEMBERS = 3;
    private static final String LOAD = "load";
    private static final String EXCHANGE_ALONE = "_exchange_cpu_us";
    /** Time for the ledger and settlement to catch up before idle cost is measured. */
    private static final long SETTLE_MS = 2_000;

    private final Settings settings = Settings.ofEnvironment();
    private final List<PathPart> parts = settings.parts(List.of(PathPart.values()));
    private final Map<PathPart, Comparison> comparisons = new EnumMap<>(PathPart.class);
    private final Means means = new Means();

    private PathProgram() {
        parts.stream().filter(part -> part != PathPart.IDLE).forEach(part -> comparisons.put(part, part.comparison()));
    }

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Machine.print();
        final PathProgram program = new PathProgram();
        program.run();
        program.comparisons.values().forEach(Comparison::print);
        System.out.println();
        program.comparisons.values().forEach(Comparison::printFigures);
        program.means.printFigures();
        program.printRatio(PathPart.FIX_OPEN, PathPart.REST_OPEN);
        program.printRatio(PathPart.SPOT_OPEN, PathPart.REST_OPEN);
        System.exit(program.comparisons.values().stream().allMatch(Comparison::isValid) ? 0 : 1);
    }

    /** Prints a part's CPU time per order relative to that of the native REST API. */
    private void printRatio(final PathPart part, final PathPart rest) {
        final double ratio = means.of(part.figure() + EXCHANGE_ALONE) / means.of(rest.figure() + EXCHANGE_ALONE);
        if (!Double.isNaN(ratio)) {
            Figures.print(part.figure() + "_cpu_to_rest", ratio, "x");
        }
    }

    private void run() throws IOException, InterruptedException {
        final boolean withPeer =
                !settings.word("ECHO", "yes").equals("no") && parts.stream().anyMatch(PathPart::isRest);
        for (int turn = 0; turn < settings.count("TURNS", 2, 1); turn++) {
            try (Cleanup cleanup = new Cleanup()) {
                exchange(cleanup, false);
            }
            if (Flush.isWanted(settings)) {
                try (Cleanup cleanup = new Cleanup()) {
                    exchange(cleanup, true);
                }
            }
            if (withPeer) {
                try (Cleanup cleanup = new Cleanup()) {
                    bareHandler(cleanup);
                }
            }
        }
    }

    private void exchange(final Cleanup cleanup, final boolean isDurable) throws IOException, InterruptedException {
        final Path folder = cleanup.folder(settings, "bench-path");
        final double flush = isDurable ? Flush.medianMicros(folder) : 0;
        final Map<String, String> own = new HashMap<>(Limits.LIFTED);
        own.putAll(isDurable ? Flush.DURABLE : Flush.baseline(settings));
        final StartedExchange started = StartedExchange.start(Distribution.own(), folder, own, cleanup);
        final RunningExchange exchange = started.running();
        final Map<String, Long> pids = new HashMap<>(exchange.processes().all());
        pids.put(LOAD, ProcessHandle.current().pid());
        final Means figures = isDurable ? new Means() : means;
        figures.add(
                "path.memory_at_start",
                Memory.mebibytes(exchange.processes().all().values()),
                "MiB");
        final ExchangeParts exchangeParts = new ExchangeParts(exchange, started.keys(), settings, figures);
        final int port = exchange.ports().rest(0);
        try (HttpParts http = new HttpParts(port, started.keys(), settings)) {
            final List<Double> rates = http.warmUp();
            for (int i = 0; i < rates.size(); i++) {
                figures.add("path.rest64_until_" + 10 * (i + 1) + "s_per_second", rates.get(i), "orders/s");
            }
        }
        exchangeParts.warmUp(parts);
        Thread.sleep(SETTLE_MS);

        for (final PathPart part : parts) {
            // Each part has new connections, because the gateway closes those that another part leaves idle.
            try (HttpParts http = part.isRest() ? new HttpParts(port, started.keys(), settings) : null) {
                final ProcessorTimes before = ProcessorTimes.read(pids);
                final Sample sample = part.isRest() ? http.run(part) : exchangeParts.run(part);
                final ProcessorTimes after = ProcessorTimes.read(pids);
                if (isDurable) {
                    if (part != PathPart.IDLE) {
                        comparisons.get(part).addDurable(sample, flush);
                    }
                    continue;
                }
                if (part == PathPart.IDLE) {
                    System.out.println("  exchange " + part.figure());
                } else {
                    comparisons.get(part).add(true, sample);
                }
                if (part.isBusy()) {
                    final double all = after.printPerOrder(before, sample.responses());
                    means.add(part.figure() + "_cpu_us", all, "us");
                    means.add(
                            part.figure() + EXCHANGE_ALONE,
                            all - after.perOrder(before, sample.responses(), LOAD),
                            "us");
                } else {
                    means.add(part.figure() + "_processors", after.printShares(before), "processors");
                }
            }
        }
    }

    private void bareHandler(final Cleanup cleanup) throws IOException, InterruptedException {
        final Path folder = cleanup.folder(settings, "bench-bare");
        final BareExchange bare = cleanup.add(new BareExchange(MEMBERS, folder));
        try (HttpParts http = new HttpParts(bare.port(), AccountKeys.UNREGISTERED, settings)) {
            http.warmUp();
            for (final PathPart part : parts) {
                if (part.isRest()) {
                    comparisons.get(part).add(false, http.run(part));
                }
            }
        }
    }
}
