package io.unidatum.exchange.node.standby;

import io.unidatum.exchange.runtime.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A TCP relay through which this site's PostgreSQL replica follows the first site's server. The ledger rejects a
 * database that is ahead of the nodes, so data from the server is held back until the Raft log has been copied up to
 * the time of its arrival. The relay does not inspect the data, so TLS is end to end. Thread safe.
 */
final class PostgresRelay implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(PostgresRelay.class);
    private static final int MAX_LINKS = 4;
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int MAX_CHUNKS = 1_024;
    private static final int CONNECT_TIMEOUT_MS = 2_000;

    /** A connection counts as established after this time. A rejected replica reconnects often, but only briefly. */
    private static final long ESTABLISHED_NS = TimeUnit.SECONDS.toNanos(5);

    /** The time for which a disconnected replica still counts as present. By default it reconnects every 5 s. */
    private static final long RECONNECT_NS = TimeUnit.SECONDS.toNanos(30);

    private final Gate gate;
    private final List<String> servers;
    private final ServerSocket listener;
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(Daemons.named("postgres-relay"));
    private long suppliedNs = System.nanoTime();
    private volatile long disconnectedNs = suppliedNs - RECONNECT_NS;
    private volatile boolean hadReplica;

    /**
     * The index at which the next search for a server begins. It lies past the last server until that has sent data,
     * because a proxy that is cut off from its servers still accepts connections.
     */
    private volatile int searchFrom;

    /** Decides when buffered data may be forwarded. */
    @FunctionalInterface
    interface Gate {
        /** Blocks until data received from the server at the given time may be forwarded. */
        void await(long momentNs) throws InterruptedException;
    }

    @FunctionalInterface
    private interface Flow {
        void run() throws IOException, InterruptedException;
    }

    /** Data from the server with its arrival time. An empty chunk marks the end of the stream. */
    private record Chunk(ByteBuffer bytes, long momentNs) {}

    /**
     * Listens on the loopback address.
     *
     * @param servers the PostgreSQL servers as host:port. A replica is connected to the first one that responds.
     */
    PostgresRelay(final List<String> servers, final int port, final Gate gate) throws IOException {
        this.servers = servers;
        this.gate = gate;
        try {
            listener = new ServerSocket(port, MAX_LINKS, InetAddress.getLoopbackAddress());
        } catch (final IOException ex) {
            throw new IOException("STANDBY_POSTGRES_PORT cannot be bound: " + ex.getMessage(), ex);
        }
        threads.execute(this::accept);
    }

    /** Whether a replica is connected or reconnecting. Remains true if it was true when the relay closed. */
    boolean hasReplica() {
        return hadReplica || !links.isEmpty() || System.nanoTime() - disconnectedNs < RECONNECT_NS;
    }

    /** The time since a replica was last up to date with the data that its server had sent. */
    synchronized long lagMs() {
        final long nowNs = System.nanoTime();
        links.forEach(link -> link.note(nowNs));
        return TimeUnit.NANOSECONDS.toMillis(nowNs - suppliedNs);
    }

    @Override
    public void close() {
        hadReplica = hasReplica();
        CloseHelper.quietClose(listener);
        // Shut down the executor first. A link that is accepted concurrently is then either closed below or rejected by
        // the executor.
        threads.shutdownNow();
        links.forEach(Link::close);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                final Link link = new Link(listener.accept());
                if (links.size() < MAX_LINKS && links.add(link)) {
                    link.start(link::connect);
                } else {
                    link.close();
                }
            } catch (final IOException ex) {
                LOGGER.debug("event=replica_not_accepted reason={}", ex.toString());
            }
        }
    }

    private Socket connectToFirstReachable() throws IOException {
        final int from = searchFrom;
        for (int i = 0; i < servers.size(); i++) {
            final int index = (from + i) % servers.size();
            final String[] hostAndPort = servers.get(index).split(":");
            final Socket socket = new Socket();
            try {
                socket.connect(
                        new InetSocketAddress(hostAndPort[0], Integer.parseInt(hostAndPort[1])), CONNECT_TIMEOUT_MS);
                searchFrom = index + 1;
                return socket;
            } catch (final IOException ex) {
                socket.close();
            }
        }
        throw new IOException("none of " + servers + " answers");
    }

    /** One connection of a replica. */
    private final class Link {
        private final Socket replica;
        private final BlockingQueue<Chunk> held = new ArrayBlockingQueue<>(MAX_CHUNKS);
        private final List<Future<?>> flows = new CopyOnWriteArrayList<>();
        private final long beganNs = System.nanoTime();
        private volatile Socket server;
        private volatile Chunk next;

        private Link(final Socket replica) {
            this.replica = replica;
        }

        private void connect() throws IOException {
            server = connectToFirstReachable();
            server.setTcpNoDelay(true);
            replica.setTcpNoDelay(true);
            start(this::pass);
            flows.add(threads.submit(this::hold));
            replica.getInputStream().transferTo(server.getOutputStream());
        }

        /** Runs a flow on its own thread and closes the link when the flow ends. */
        private void start(final Flow flow) {
            try {
                flows.add(threads.submit(() -> run(flow)));
            } catch (final RejectedExecutionException ex) {
                close();
            }
        }

        private void run(final Flow flow) {
            try {
                flow.run();
            } catch (final IOException | InterruptedException ex) {
                LOGGER.debug("event=replica_disconnected reason={}", ex.toString());
            } finally {
                close();
            }
        }

        private Void hold() throws InterruptedException {
            final byte[] buffer = new byte[CHUNK_BYTES];
            try {
                final InputStream in = server.getInputStream();
                for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                    searchFrom = 0;
                    held.put(new Chunk(ByteBuffer.wrap(Arrays.copyOf(buffer, length)), System.nanoTime()));
                }
            } catch (final IOException ex) {
                LOGGER.debug("event=server_disconnected reason={}", ex.toString());
            }
            held.put(new Chunk(ByteBuffer.allocate(0), System.nanoTime()));
            return null;
        }

        private void pass() throws IOException, InterruptedException {
            for (Chunk chunk = held.take(); chunk.bytes.hasRemaining(); chunk = held.take()) {
                next = chunk;
                gate.await(chunk.momentNs);
                replica.getOutputStream().write(chunk.bytes.array());
                next = null;
            }
        }

        private void note(final long nowNs) {
            final Chunk waiting = next;
            final long momentNs = waiting == null ? nowNs : waiting.momentNs;
            if (nowNs - beganNs > ESTABLISHED_NS && momentNs - suppliedNs > 0) {
                suppliedNs = momentNs;
            }
        }

        private void close() {
            disconnectedNs = System.nanoTime();
            links.remove(this);
            CloseHelper.quietCloseAll(replica, server);
            flows.forEach(flow -> flow.cancel(true));
        }
    }
}
