package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.core.auth.TestAccounts;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannels;
import io.unidatum.exchange.gateway.protocol.socket.SocketQuota;
import io.unidatum.exchange.gateway.protocol.socket.Sockets;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves one FIX port: accepts connections up to the limits and drives their timers. */
public final class FixVerticle extends VerticleBase {
    static final long TICK_MS = 250;

    private static final Logger LOGGER = LoggerFactory.getLogger(FixVerticle.class);

    private static final long LOGON_NS = TimeUnit.SECONDS.toNanos(10);

    /** Time allowed for a client to read the Logout message before its socket is closed. */
    private static final long LOGOUT_LINGER_MS = 2_000;

    /**
     * The longest process pause after which buffered input is still trusted. It is shorter than the deduplication
     * window, because another gateway may have processed the client's orders during the pause.
     */
    private static final long MAX_STALL_NS = TimeUnit.SECONDS.toNanos(10);

    /** Time allowed after such a pause for accepting the waiting connections and reading the waiting input. */
    private static final long RESUME_MS = 1_000;

    private final String host;
    private final FixContext settings;
    private final FixPurpose purpose;
    private final FixService service;
    private final Parts parts;
    private final SocketQuota pendingQuota;
    private final SocketQuota sessionQuota;
    private final Set<FixConnection> connections = new HashSet<>();
    private FixLogonHandler logons;
    private NetServer server;
    private long tickNs;
    private boolean isResuming;
    private volatile int port;

    /** Dependencies shared by all sessions. */
    public record Parts(
            Sessions sessions,
            KeyCheck keys,
            TestAccounts testAccounts,
            ClientChannels channels,
            ClusterContact contact) {}

    /** Constructs a port; it is opened when the verticle is deployed. */
    public FixVerticle(
            final String host,
            final FixContext settings,
            final FixPurpose purpose,
            final FixService service,
            final Parts parts) {
        this.host = host;
        this.settings = settings;
        this.purpose = purpose;
        this.service = service;
        this.parts = parts;
        final String kind = "fix_" + purpose.name().toLowerCase(Locale.ROOT);
        pendingQuota = parts.channels().quota(kind + "_pending", settings.maxSessions);
        sessionQuota = parts.channels().quota(kind, settings.maxSessions);
    }

    public int port() {
        return port;
    }

    @Override
    public Future<?> start() {
        // Load the dictionary on a worker thread, so that the event loop can serve other ports.
        return vertx.executeBlocking(() -> new FixSessionFactory(purpose)).compose(this::open);
    }

    private Future<?> open(final FixSessionFactory maker) {
        logons = new FixLogonHandler(this, purpose, parts, maker, context);
        final int wanted = settings.port == 0 ? 0 : settings.port + purpose.ordinal();
        server = Sockets.server(vertx, host, wanted, settings.tls, Duration.ofNanos(LOGON_NS));
        server.connectHandler(this::onConnected);
        server.exceptionHandler(ex -> LOGGER.debug("event=fix_not_connected reason={}", ex.toString()));
        tickNs = System.nanoTime();
        vertx.setPeriodic(TICK_MS, timer -> onTick());
        return server.listen().onSuccess(listening -> port = listening.actualPort());
    }

    @Override
    public Future<?> stop() {
        List.copyOf(connections)
                .forEach(connection -> connection.leave("this gateway is stopping: log on to another one"));
        return vertx.timer(connections.isEmpty() ? 1 : LOGOUT_LINGER_MS / 2, TimeUnit.MILLISECONDS)
                .compose(waited -> server == null ? Future.succeededFuture() : server.close());
    }

    /**
     * Whether the process has just resumed from a long pause. Input that waited meanwhile could repeat an order, or
     * take a stored session back from another gateway. Neither can happen on the market data port.
     */
    boolean mayHaveStaleInput() {
        return purpose.isPersistent() && (isResuming || System.nanoTime() - tickNs > MAX_STALL_NS);
    }

    FixService service() {
        return service;
    }

    Sessions sessions() {
        return parts.sessions();
    }

    ClusterContact contact() {
        return parts.contact();
    }

    FixLogonHandler logons() {
        return logons;
    }

    /** Counts a new session if the limits allow it. Taking over an existing session is always allowed. */
    boolean admit(final FixConnection connection) {

        int own = 0;
        for (final FixConnection other : connections) {
            if (other == connection || other.key() == null) {
                continue;
            }
            if (other.key().equals(connection.key())) {
                connection.channel().enter(sessionQuota, connection.address());
                return true;
            }
            own += other.key().account() == connection.key().account() ? 1 : 0;
        }
        return own < settings.maxSessionsPerAccount
                && parts.keys()
                        .hasRoomInFirm(
                                connection.key().account(),
                                connections.stream()
                                        .filter(other -> other != connection && other.key() != null)
                                        .mapToLong(other -> other.key().account()),
                                settings.maxSessionsPerAccount)
                && connection.channel().tryEnter(sessionQuota, connection.address()) == null;
    }

    /** Returns the other connections that are logged on to the same session. */
    List<FixConnection> othersOf(final FixConnection connection) {
        return connections.stream()
                .filter(other -> other != connection && connection.key().equals(other.key()) && other.session() != null)
                .toList();
    }

    void onBegun(final FixConnection connection) {
        LOGGER.info(
                "event=fix_logon service={} account={} client={} key={} in={} out={}",
                purpose.text(),
                Long.toUnsignedString(connection.caller().account()),
                connection.key().compId(),
                Long.toUnsignedString(connection.caller().apiKeyId()),
                connection.session().getExpectedTargetNum(),
                connection.session().getExpectedSenderNum());
    }

    void forget(final FixConnection connection) {
        connections.remove(connection);
    }

    /** Closes a socket after a delay, even if the client has not read everything. */
    void closeLater(final NetSocket socket) {
        Sockets.closeAfter(vertx, socket, LOGOUT_LINGER_MS);
    }

    private void onConnected(final NetSocket socket) {
        // Pending logons are limited separately, so that they do not compete with established sessions.
        if (!parts.channels().admit(socket, pendingQuota, settings.tlsByProxy)) {
            return;
        }
        final FixConnection connection = new FixConnection(this, context, socket, settings.tlsByProxy);
        connections.add(connection);
        socket.exceptionHandler(ex -> LOGGER.debug("event=fix_error reason={}", ex.toString()));
        socket.closeHandler(closed -> connection.onClosed());
        socket.handler(bytes -> {
            connection.onBytes(bytes);
            // Behind a proxy, the client's address arrives with the first bytes.
            if (connection.key() == null && connection.channel().tryEnter(pendingQuota, connection.address()) != null) {
                connection.end(null);
            }
        });
    }

    private void onTick() {
        final long nowNs = System.nanoTime();
        if (nowNs - tickNs > MAX_STALL_NS) {
            // The event loop may run its overdue timers before it reads the input that arrived during the pause.
            isResuming = true;
            vertx.setTimer(RESUME_MS, timer -> isResuming = false);
        }
        tickNs = nowNs;
        for (final FixConnection connection : List.copyOf(connections)) {
            if (connection.session() == null) {
                if (nowNs - connection.connectedNs() > LOGON_NS) {
                    connection.end(null);
                }
            } else if (!parts.keys().isUnchanged(connection.caller())) {
                connection.leave("the API key was changed: log on again");
            } else {
                connection.onTick();
            }
        }
    }
}
