package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.Cleanup;
import io.unidatum.exchange.benchmarks.Figures;
import io.unidatum.exchange.benchmarks.Machine;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClientDriverContext;
import io.unidatum.exchange.node.archive.SnapshotList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Entry point of the {@code snapshot} benchmark. It measures the longest time that a trader waits for an order during a
 * snapshot. The cluster is then restarted on the same data with Aeron's blocking snapshots, and measured again.
 */
public final class SnapshotProgram {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long SNAPSHOT_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);
    private static final double NANOS_PER_MILLI = 1e6;

    private final Settings settings;
    private final int members;
    private final int orders;
    private final Path folder;
    private final RestingOrders exchange = new RestingOrders();

    private SnapshotProgram(final Settings settings, final int orders, final Path folder) {
        this.settings = settings;
        this.orders = orders;
        this.folder = folder;
        members = settings.count("MEMBERS", 3, 1);
    }

    public static void main(final String[] arguments) throws IOException {
        Machine.print();
        final Settings settings = Settings.ofEnvironment();
        for (final String orders : settings.words("ORDERS", "100000,1000000")) {
            try (Cleanup cleanup = new Cleanup()) {
                final SnapshotProgram program = new SnapshotProgram(
                        settings, Integer.parseInt(orders), cleanup.folder(settings, "bench-snapshot"));
                program.run(BenchmarkNode.EXCHANGE, "background");
                program.run(BenchmarkNode.BLOCKING, "blocking");
            }
        }
    }

    private void run(final String service, final String name) throws IOException {
        try (Cleanup cleanup = new Cleanup()) {
            final long beginNs = System.nanoTime();
            final Map<String, String> profile =
                    Map.of("JVM_PROFILE", settings.word("JVM_PROFILE", "server"), "EXCHANGE_SHARED_MACHINE", "true");
            final NodeCluster cluster = cleanup.add(new NodeCluster(service, members, 0, folder, profile));
            exchange.connect(cluster, cleanup.add(ClientDriver.launch(new ClientDriverContext())), cleanup);
            if (service.equals(BenchmarkNode.EXCHANGE)) {
                exchange.fill(orders);
            } else {
                print("restart", System.nanoTime() - beginNs);
            }
            tradeFor(settings.number("WARMUP_S", 8, 0));
            print(name + ".longest_wait_without", tradeFor(2));
            measure(name);
            cluster.check();
        }
    }

    private void measure(final String name) {
        final long[] waitsNs = new long[settings.count("TURNS", 3, 1)];
        final long beginNs = System.nanoTime();
        for (int turn = 0; turn < waitsNs.length; turn++) {
            final long before = snapshotPosition();
            waitsNs[turn] = tradeUntil(exchange.requestSnapshot().thenRunAsync(() -> awaitSnapshotAfter(before)));
        }
        print(name + ".duration", (System.nanoTime() - beginNs) / waitsNs.length);
        Arrays.sort(waitsNs);
        print(name + ".longest_wait_median", waitsNs[waitsNs.length / 2]);
        print(name + ".longest_wait", waitsNs[waitsNs.length - 1]);
    }

    private long tradeFor(final long seconds) {
        return tradeUntil(new CompletableFuture<>().completeOnTimeout(null, seconds, TimeUnit.SECONDS));
    }

    /** Keeps one order in flight, so that no pause goes unnoticed, and returns the longest time between responses. */
    private long tradeUntil(final CompletableFuture<?> end) {
        long longestNs = 0;
        long lastNs = System.nanoTime();
        while (!end.isDone()) {
            exchange.trade();
            final long nowNs = System.nanoTime();
            longestNs = Math.max(longestNs, nowNs - lastNs);
            lastNs = nowNs;
        }
        end.join();
        return longestNs;
    }

    private void awaitSnapshotAfter(final long position) {
        final long beginNs = System.nanoTime();
        while (snapshotPosition() <= position) {
            if (System.nanoTime() - beginNs > SNAPSHOT_TIMEOUT_NS) {
                throw new IllegalStateException("a node has not completed its snapshot");
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    /** The position of the newest snapshot that all nodes have. */
    private long snapshotPosition() {
        return IntStream.range(0, members)
                .mapToObj(i -> SnapshotList.read(folder.resolve("node-" + i).resolve("cluster"))
                        .newest())
                .mapToLong(snapshot -> snapshot == null ? 0 : snapshot.logPosition())
                .min()
                .orElseThrow();
    }

    private void print(final String name, final long ns) {
        Figures.print("snapshot." + orders + "." + name, ns / NANOS_PER_MILLI, "ms");
    }
}
