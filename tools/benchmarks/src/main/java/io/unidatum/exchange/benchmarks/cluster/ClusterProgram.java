package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Comparison;
import io.unidatum.exchange.benchmarks.Flush;
import io.unidatum.exchange.benchmarks.Load;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.ProcessorTimes;
import io.unidatum.exchange.benchmarks.Sample;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.benchmarks.engine.OrderCycle;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.node.BenchmarkNode;
import io.unidatum.exchange.runtime.IdleStrategies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Entry point of the {@code cluster} benchmark, in its own JVM. The exchange and the echo service run alternately, so
 * that they do not interfere. Each turn starts a fresh cluster, warms it up and runs all parts.
 */
public final class ClusterProgram {
    private static final int CYCLE = 400_000;

    private final Settings settings;
    private final List<Part> parts;
    private final IdleStrategies idle;
    private final OrderCycle cycle;

    private ClusterProgram(final Settings settings) {
        this.settings = settings;
        parts = settings.parts(List.of(Part.values()));
        idle = IdleStrategies.of(settings.word("IDLE_STRATEGY", IdleStrategies.ADAPTIVE.name()));
        cycle = new OrderCycle(settings.count("COMMANDS", CYCLE, 1), settings.number("SEED", 1, 0));
    }

    public static void main(final String[] arguments) throws IOException, InterruptedException {
        Machine.print();
        final ClusterProgram program = new ClusterProgram(Settings.ofEnvironment());
        final List<Comparison> comparisons = new ArrayList<>();
        for (final String members : program.settings.words("MEMBERS", "3,1")) {
            comparisons.addAll(program.compare(Integer.parseInt(members)));
        }
        comparisons.forEach(Comparison::print);
        System.out.println();
        comparisons.forEach(Comparison::printFigures);
        System.exit(comparisons.stream().allMatch(Comparison::isValid) ? 0 : 1);
    }

    private Collection<Comparison> compare(final int members) throws IOException, InterruptedException {
        final Map<Part, Comparison> comparisons = new EnumMap<>(Part.class);
        parts.forEach(part -> comparisons.put(part, part.comparison(members)));
        final boolean withEcho = !settings.word("ECHO", "yes").equals("no");
        for (int turn = 0; turn < settings.count("TURNS", 2, 1); turn++) {
            turn(BenchmarkNode.EXCHANGE, false, members, comparisons);
            if (Flush.isWanted(settings)) {
                turn(BenchmarkNode.EXCHANGE, true, members, comparisons);
            }
            if (withEcho) {
                turn(BenchmarkNode.ECHO, false, members, comparisons);
            }
        }
        return comparisons.values();
    }

    private void turn(
            final String service, final boolean isDurable, final int members, final Map<Part, Comparison> comparisons)
            throws IOException, InterruptedException {
        final boolean isExchange = service.equals(BenchmarkNode.EXCHANGE);
        try (Cleanup cleanup = new Cleanup()) {
            final Path folder = cleanup.folder(settings, "bench-cluster");
            final double flush = isDurable ? Flush.medianMicros(folder) : 0;
            final NodeCluster cluster = cleanup.add(new NodeCluster(
                    service, members, cycle.frameLength(), folder, isDurable ? Flush.DURABLE : Map.of()));
            final ClientDriverContext ctx = new ClientDriverContext();
            ctx.idle = idle;
            final ClientDriver driver = cleanup.add(ClientDriver.launch(ctx));
            final Session session = cleanup.add(new Session(cluster, driver));
            if (isExchange) {
                session.open(cycle);
            }
            final Commands commands = new Commands(session.client(), cycle);
            warmUp(commands);
            for (final Part part : parts) {
                final ProcessorTimes before = ProcessorTimes.read(cluster.pids());
                final Sample sample = part.run(commands, settings);
                final ProcessorTimes after = ProcessorTimes.read(cluster.pids());
                cluster.check();
                if (isDurable) {
                    comparisons.get(part).addDurable(sample, flush);
                } else {
                    comparisons.get(part).add(isExchange, sample);
                }
                if (part == Part.PAUSE) {
                    after.printShares(before);
                } else {
                    after.printPerOrder(before, sample.responses());
                }
            }
        }
    }

    private void warmUp(final Commands commands) throws InterruptedException {
        final long halfNs = TimeUnit.SECONDS.toNanos(settings.number("WARMUP_S", 3, 0)) / 2;
        Load.start(MessageLine.of(commands, 100, 1), halfNs).await();
        Load.start(MessageLine.of(commands, 10, 20), halfNs).await();
    }
}
