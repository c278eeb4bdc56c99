package io.unidatum.exchange.simulator.world;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.aeron.archive.Archive;
import io.aeron.driver.Configuration;
import io.unidatum.exchange.engine.PrincipalKey;
import io.unidatum.exchange.node.disk.FlushTimes;
import io.unidatum.exchange.node.election.LeaderChange;
import io.unidatum.exchange.node.election.PeerWatch;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.MemberEndpoints;
import io.unidatum.exchange.runtime.Ed25519Key;
import io.unidatum.exchange.runtime.JsonEndpoint;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.StatusServer;
import io.unidatum.exchange.runtime.Watchdog;
import io.unidatum.exchange.runtime.health.ComponentHealth;
import io.unidatum.exchange.runtime.health.NodeHealth;
import io.unidatum.exchange.runtime.http.BoundedHttpClient;
import io.unidatum.exchange.runtime.http.HttpCall;
import io.unidatum.exchange.runtime.http.HttpReply;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.agrona.UnsafeApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stubs for the parts of a node that are not simulated: TCP, signatures, metrics and the process log. */
public final class Surroundings {
    /** The principal key that all simulated nodes share. */
    public static final PrincipalKey NODE_KEY = new PrincipalKey(14, 0, 0, 14);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long ROUND_TRIP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int MIN_SEGMENT_LENGTH = 64 * 1024;

    private Surroundings() {}

    @Replaces(StatusServer.class)
    public static StatusServer launch(
            final String address,
            final int port,
            final String component,
            final Supplier<? extends ComponentHealth> health,
            final Metrics metrics) {
        World.host().statusPort = port;
        World.host().pages.put("/health", () -> health.get().toMap());
        return null;
    }

    @Replaces(StatusServer.class)
    public static StatusServer serve(final StatusServer server, final String path, final JsonEndpoint endpoint) {
        World.host().pages.put(path, () -> endpoint.respond(null).body());
        return null;
    }

    @Replaces(hidden = "io/unidatum/exchange/node/NodeMetrics")
    public static Metrics of(final Supplier<NodeHealth> health) {
        return null;
    }

    @Replaces(Watchdog.class)
    public static void measure(final Watchdog watchdog, final Metrics metrics) {}

    @Replaces(FlushTimes.class)
    public static void measure(final FlushTimes flushTimes, final Metrics metrics) {}

    @Replaces(LeaderChange.class)
    public static void measure(final LeaderChange leaderChange, final Metrics metrics) {}

    @Replaces(BoundedHttpClient.class)
    public static HttpReply<String> send(final BoundedHttpClient client, final HttpCall request) throws Exception {
        final URI url = URI.create(request.url());
        final World world = World.get();
        world.scheduler.sleep(ROUND_TRIP_NS);
        final Host server = world.hosts.stream()
                .filter(host -> host.statusPort == url.getPort())
                .findFirst()
                .orElseThrow(ConnectException::new);
        if (!areConnected(World.host(), server) || server.pausedUntilNs > world.scheduler.nowNs()) {
            world.scheduler.sleep(request.timeout().map(Duration::toNanos).orElse(TIMEOUT_NS));
            throw new HttpTimeoutException("request timed out");
        }
        final String body =
                JSON.writeValueAsString(server.pages.get(url.getPath()).call());
        return new HttpReply<>(url.getPath(), 200, Map.of(), body);
    }

    @Replaces(PeerWatch.class)
    public static PeerWatch launch(
            final MemberEndpoints own, final List<MemberEndpoints> members, final IntConsumer onProcessEnded) {
        World.host().memberId = own.memberId();
        World.host().onPeerEnded = onProcessEnded;
        // An uninitialised instance is enough: the node only calls leave() and closes it quietly.
        return (PeerWatch) UnsafeApi.allocateInstance(PeerWatch.class);
    }

    @Replaces(PeerWatch.class)
    public static void leave(final PeerWatch watch) {
        notifyPeersOfExit(World.host());
    }

    @Replaces(Ed25519Key.class)
    public static byte[] publicKey(final Ed25519Key key) {
        return World.host().machine.principal.toBytes();
    }

    @Replaces(Ed25519Key.class)
    public static byte[] sign(final Ed25519Key key, final byte[] message) {
        return new byte[CommandProof.LENGTH];
    }

    @Replaces(Ed25519Key.class)
    public static boolean verify(final byte[] publicKey, final byte[] message, final byte[] signature) {
        return true;
    }

    /** Shrinks each segment to one term of its recording, so that even a short log is trimmed. */
    @Replaces(Archive.Context.class)
    public static Archive.Context segmentFileLength(final Archive.Context context, final int length) {
        return context.segmentFileLength(MIN_SEGMENT_LENGTH);
    }

    /** Ignores the JVM's system properties, so that a seed produces the same run everywhere. */
    @Replaces(Configuration.class)
    public static boolean asyncExecutorEnabled() {
        return false;
    }

    @Replaces(LoggerFactory.class)
    public static Logger getLogger(final Class<?> owner) {
        return new ProcessLog();
    }

    @Replaces(PrintStream.class)
    public static void println(final PrintStream console, final String line) {
        World.get().log(line);
    }

    /** Discards the stack traces that Aeron prints when its error log is full. The node logs the same errors itself. */
    @Replaces(Throwable.class)
    public static void printStackTrace(final Throwable error, final PrintStream console) {}

    static void notifyPeersOfExit(final Host ended) {
        for (final Host peer : World.get().hosts) {
            if (ended.onPeerEnded != null && peer.onPeerEnded != null && areConnected(ended, peer)) {
                Threads.start(peer, new Thread(() -> peer.onPeerEnded.accept(ended.memberId)), ROUND_TRIP_NS);
            }
        }
    }

    private static boolean areConnected(final Host one, final Host other) {
        final SimulatedNetwork network = World.get().network;
        return network.reaches(one.machine, other.machine) && network.reaches(other.machine, one.machine);
    }
}
