package io.unidatum.exchange.benchmarks.cluster;

import io.aeron.cluster.service.ClusteredService;
import io.unidatum.exchange.benchmarks.Flush;
import io.unidatum.exchange.benchmarks.Settings;
import io.unidatum.exchange.node.ExchangeNode;
import io.unidatum.exchange.node.ExchangeNodeContext;
import io.unidatum.exchange.node.service.ExchangeService;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Daemons;
import io.unidatum.exchange.runtime.IdleStrategies;
import io.unidatum.exchange.runtime.Unchecked;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Collections;

/**
 * Runs a node process as the launcher does, with either the exchange's service or an echo service. It exits when its
 * standard input closes, so it never outlives the benchmark.
 */
public final class BenchmarkNode {
    /** The setting that selects the service: {@link #EXCHANGE}, {@link #BLOCKING} or {@link #ECHO}. */
    public static final String SERVICE = "BENCH_NODE_SERVICE";

    /** The setting for this node's member id. */
    public static final String MEMBER = "BENCH_NODE_MEMBER";

    /** The setting for the cluster size. */
    public static final String MEMBERS = "BENCH_NODE_MEMBERS";

    /** The setting for the first member's first port. */
    public static final String BASE_PORT = "BENCH_NODE_BASE_PORT";

    /** The setting for the node's data folder. */
    public static final String FOLDER = "BENCH_NODE_FOLDER";

    /** The setting for the number of bytes that the echo service records per command. */
    public static final String FRAME_LENGTH = "BENCH_NODE_FRAME_LENGTH";

    /** The exchange's own service. */
    public static final String EXCHANGE = "exchange";

    /** The exchange's service with Aeron's blocking snapshots. */
    public static final String BLOCKING = "blocking";

    /** A service that only responds to commands and records frames. */
    public static final String ECHO = "echo";

    private BenchmarkNode() {}

    public static void main(final String[] arguments) throws IOException {
        final Settings settings = Settings.ofEnvironment();
        final ExchangeNode node = ExchangeNode.launch(context(settings));
        Runtime.getRuntime().addShutdownHook(new Thread(node::close));
        Daemons.start("node-watch", () -> watch(node));
        while (System.in.read() >= 0) {
            continue;
        }
        System.exit(0);
    }

    private static ExchangeNodeContext context(final Settings settings) {
        final int members = settings.count(MEMBERS, 3, 1);
        final int basePort = settings.count(BASE_PORT, 9000, 1);
        final ExchangeNodeContext ctx = new ExchangeNodeContext();
        ctx.members = MemberEndpoints.parse(String.join(",", Collections.nCopies(members, "127.0.0.1")), basePort);
        ctx.memberId = settings.count(MEMBER, 0, 0);
        ctx.dataDir = Path.of(settings.word(FOLDER, ""));
        ctx.idleStrategy = IdleStrategies.of(settings.word("IDLE_STRATEGY", IdleStrategies.ADAPTIVE.name()));
        ctx.fileSyncLevel = Flush.baselineLevel(settings);
        // Disable snapshots, which would slow the exchange but not the echo service.
        ctx.housekeeping.snapshotLogBytes = 0;
        ctx.housekeeping.snapshotJournalBytes = 0;
        ctx.housekeeping.snapshotIntervalNs = 0;
        if (settings.word(SERVICE, EXCHANGE).equals(ECHO)) {
            final int frameLength = settings.count(FRAME_LENGTH, 256, Long.BYTES);
            ctx.service = service -> new EchoService(service, frameLength);
        } else if (settings.word(SERVICE, EXCHANGE).equals(BLOCKING)) {
            ctx.service = service -> asPlainService(new ExchangeService(service));
        }
        return ctx;
    }

    private static ClusteredService asPlainService(final ClusteredService service) {
        return (ClusteredService) Proxy.newProxyInstance(
                ClusteredService.class.getClassLoader(),
                new Class<?>[] {ClusteredService.class},
                (proxy, method, arguments) -> method.invoke(service, arguments));
    }

    private static void watch(final ExchangeNode node) {
        Unchecked.await(() -> node.awaitTermination().ifPresent(cause -> {
            cause.printStackTrace();
            System.exit(1);
        }));
    }
}
