package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.engine.OrderCycle;
import io.unidatum.exchange.client.ClientDriver;
import io.unidatum.exchange.client.ClusterClient;
import io.unidatum.exchange.client.ClusterClientContext;
import io.unidatum.exchange.client.CommandResult;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.sbe.common.CommandHeaderEncoder;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.io.IOException;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/** The cluster client as a gateway runs it, connected to one cluster. */
final class Session implements AutoCloseable {
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long OPENING_VALID_NS = TimeUnit.SECONDS.toNanos(20);
    private static final int OPENING_WINDOW = 500;
    private static final int VALID_UNTIL =
            MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.validUntilEncodingOffset();

    private final NodeCluster cluster;
    private final Ed25519Key gatewayKey = Ed25519Key.generate();
    private final ClientDriver driver;
    private final ClusterClient client;

    /** Connects to the cluster; fails if a node exits or after a timeout of one minute. */
    Session(final NodeCluster cluster, final ClientDriver driver) throws IOException {
        this.cluster = cluster;
        this.driver = driver;
        client = connect(cluster, driver, gatewayKey);
    }

    ClusterClient client() {
        return client;
    }

    /** Sends the set-up commands that the cycle's orders depend on. */
    void open(final OrderCycle cycle) throws IOException {
        final Ed25519Key operatorKey = Ed25519Key.generate();
        try (ClusterClient operator = connect(cluster, driver, operatorKey)) {
            final Queue<CompletableFuture<CommandResult>> responses = new ArrayDeque<>();
            ClusterClient last = operator;
            for (final OrderCycle.OpeningCommand command :
                    cycle.opening(operatorKey.publicKey(), gatewayKey.publicKey())) {
                final ClusterClient sender = command.isFromOperator() ? operator : client;
                while (responses.size() >= OPENING_WINDOW || sender != last && !responses.isEmpty()) {
                    check(responses.remove().join());
                }
                last = sender;
                responses.add(send(sender, new UnsafeBuffer(command.bytes()), OPENING_VALID_NS));
            }
            responses.forEach(response -> check(response.join()));
        }
    }

    @Override
    public void close() {
        client.close();
    }

    static ClusterClient connect(final NodeCluster cluster, final ClientDriver driver, final Ed25519Key key)
            throws IOException {
        final ClusterClientContext ctx = new ClusterClientContext();
        ctx.members = cluster.members();
        ctx.key = key;
        ctx.driver = driver;
        final ClusterClient connecting = ClusterClient.launch(ctx);
        final long deadlineNs = System.nanoTime() + CONNECT_TIMEOUT_NS;
        while (!connecting.status().connected()) {
            cluster.check();
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException(
                        "no session with the cluster: " + connecting.status().problem());
            }
            LockSupport.parkNanos(PARK_NS);
        }
        return connecting;
    }

    static CompletableFuture<CommandResult> send(
            final ClusterClient sender, final UnsafeBuffer command, final long validNs) {
        command.putLong(VALID_UNTIL, sender.clusterTimeNs() + validNs, ByteOrder.LITTLE_ENDIAN);
        return sender.send(command, 0, command.capacity(), validNs);
    }

    static void check(final CommandResult response) {
        if (response.rejectReason() != RejectReason.NONE) {
            throw new IllegalStateException("a command was rejected: " + response.rejectReason());
        }
    }
}
