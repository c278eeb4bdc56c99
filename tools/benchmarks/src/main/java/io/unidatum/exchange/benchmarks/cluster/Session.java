package io.unidatum.exchange.benchmarks.cluster;

import io.unidatum.exchange.benchmarks.engine.Opening;
import io.unidatum.exchange.benchmarks.engine.OrderCycle;
import io.unidatum.exchange.benchmarks.engine.Traffic;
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
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/** The cluster client as a gateway runs it, connected to one cluster. */
final class Session implements AutoCloseable {
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long PARK_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long OPENING_VALID_NS = TimeUnit.SECONDS.toNanos(20);
    private static final int OPENING_WINDOW = 500;
    private static final int VALID_UNTIL =
            MessageHeaderEncoder.ENCODED_LENGTH + CommandHeaderEncoder.validUntilEncodingOffset();

    private final Ed25519Key gatewayKey = Ed25519Key.generate();
    private final ClusterClient client;

    /**
     * Connects to the cluster; fails if a node exits or after a timeout of one minute.
     *
     * @param opens true to set up the exchange for the orders of an {@link OrderCycle}.
     */
    Session(final NodeCluster cluster, final ClientDriver driver, final Traffic traffic, final boolean opens)
            throws IOException {
        final Ed25519Key operatorKey = Ed25519Key.generate();
        final List<Opening.Command> opening =
                Opening.commands(traffic.encoding(), operatorKey.publicKey(), gatewayKey.publicKey());
        if (opens) {
            try (ClusterClient operator = connect(cluster, driver, operatorKey)) {
                sendAll(operator, opening.stream().filter(Opening.Command::isFromOperator));
            }
        }
        // The gateway connects last, so that it can open its sender at once.
        final ClusterClientContext ctx = context(cluster, driver, gatewayKey);
        ctx.numbersCommands = traffic.hasGroups();
        client = connect(cluster, ctx);
        if (opens) {
            sendAll(client, opening.stream().filter(command -> !command.isFromOperator()));
        }
    }

    ClusterClient client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
    }

    static ClusterClient connect(final NodeCluster cluster, final ClientDriver driver, final Ed25519Key key)
            throws IOException {
        return connect(cluster, context(cluster, driver, key));
    }

    private static ClusterClientContext context(
            final NodeCluster cluster, final ClientDriver driver, final Ed25519Key key) {
        final ClusterClientContext ctx = new ClusterClientContext();
        ctx.members = cluster.members();
        ctx.key = key;
        ctx.driver = driver;
        return ctx;
    }

    private static ClusterClient connect(final NodeCluster cluster, final ClusterClientContext ctx) throws IOException {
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

    private static void sendAll(final ClusterClient sender, final Stream<Opening.Command> commands) {
        final Queue<CompletableFuture<CommandResult>> responses = new ArrayDeque<>();
        commands.forEachOrdered(command -> {
            if (responses.size() >= OPENING_WINDOW) {
                check(responses.remove().join());
            }
            responses.add(send(sender, command.buffer(), OPENING_VALID_NS));
        });
        responses.forEach(response -> check(response.join()));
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
