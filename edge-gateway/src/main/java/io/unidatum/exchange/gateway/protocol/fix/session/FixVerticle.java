package io.unidatum.exchange.gateway.protocol.fix.session;

import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.core.auth.TestAccounts;
import io.unidatum.exchange.gateway.core.auth.TrustedProxies;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannels;
import io.unidatum.exchange.gateway.protocol.socket.SocketQuota;
import io.unidatum.exchange.gateway.protocol.socket.Sockets;
import io.unidatum.exchange.runtime.duty.PauseDetector;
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
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves one FIX port: accepts connections up to the limits and drives their timers. */
public final class FixVerticle extends VerticleBase {
    static final long TICK_MS = 250;
    static final long LOGON_NS = TimeUnit.SECONDS.toNanos(10);

    /** Time allowed for reading a client's last messages, and then for it to read ours. */
    static final long LINGER_NS = TimeUnit.SECONDS.toNanos(2);

    private static final Logger LOGGER = LoggerFactory.getLogger(FixVerticle.class);

    private final String host;
    private final FixContext settings;
    private final FixPurpose purpose;
    private final FixService service;
    private final Parts parts;
    private final WriteCollector writes;
    private final SocketQuota pendingQuota;
    private final SocketQuota sessionQuota;
    private final Set<FixConnection> connections = new HashSet<>();
    private FixLogonHandler logons;
    private PauseDetector pauses;
    private NetServer server;
    private volatile int port;

    /** Dependencies shared by all sessions. */
    public record Parts(
            Sessions sessions,
            KeyCheck keys,
            TestAccounts testAccounts,
            ClientChannels channels,
            TrustedProxies proxies,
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
        this.writes = new WriteCollector(this::execute, parts.sessions()::write);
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

    private Future<?> open(final FixSessionFactory factory) {
        logons = new FixLogonHandler(this, purpose, new FixLogonCheck(parts.keys(), parts.testAccounts()), factory);
        pauses = parts.channels().watch(context);
        final int wanted = settings.port == 0 ? 0 : settings.port + purpose.ordinal();
        server = Sockets.server(vertx, host, wanted, settings.tls, Duration.ofNanos(LOGON_NS));
        server.connectHandler(this::onConnected);
        server.exceptionHandler(ex -> LOGGER.debug("event=fix_not_connected reason={}", ex.toString()));
        vertx.setPeriodic(TICK_MS, timer -> List.copyOf(connections).forEach(FixConnection::onTick));
        return server.listen().onSuccess(listening -> port = listening.actualPort());
    }

    @Override
    public Future<?> stop() {
        List.copyOf(connections)
                .forEach(connection -> connection.leave("this gateway is stopping: log on to another one"));
        return vertx.timer(
                        connections.isEmpty() ? TimeUnit.MILLISECONDS.toNanos(1) : LINGER_NS / 2, TimeUnit.NANOSECONDS)
                .compose(waited -> server == null ? Future.succeededFuture() : server.close());
    }

    /** The total time for which the port's event loop has not run. */
    long pausedNs() {
        return pauses.now().pausedNs();
    }

    KeyCheck keys() {
        return parts.keys();
    }

    FixService service() {
        return service;
    }

    Sessions sessions() {
        return parts.sessions();
    }

    WriteCollector writes() {
        return writes;
    }

    ClusterContact contact() {
        return parts.contact();
    }

    FixLogonHandler logons() {
        return logons;
    }

    /** Runs a task on the port's event loop. May be called from any thread. */
    void execute(final Runnable task) {
        context.runOnContext(turn -> task.run());
    }

    void schedule(final long delayMs, final Runnable task) {
        vertx.setTimer(delayMs, timer -> task.run());
    }

    /** Runs a task after the event loop has polled its sockets again, which it does before a timer that a task sets. */
    void afterNextRead(final Runnable task) {
        execute(() -> schedule(1, task));
    }

    /** Counts a new session if the limits allow it. Taking over an existing session is always allowed. */
    boolean admit(final FixConnection connection, final SessionState.Key key) {
        final List<SessionState.Key> others = connections.stream()
                .filter(other -> other != connection)
                .flatMap(other -> other.key().stream())
                .toList();
        if (others.contains(key)) {
            connection.channel().enter(sessionQuota, connection.address());
            return true;
        }
        final long own = others.stream()
                .filter(other -> other.account() == key.account())
                .count();
        final LongStream accounts = others.stream().mapToLong(SessionState.Key::account);
        return own < settings.maxSessionsPerAccount
                && parts.keys().hasRoomInFirm(key.account(), accounts, settings.maxSessionsPerAccount)
                && connection.channel().tryEnter(sessionQuota, connection.address()) == null;
    }

    /** Returns the sessions of a key that are logged on here. There are two only for a moment after a takeover. */
    List<FixSession> sessionsOf(final SessionState.Key key) {
        return connections.stream()
                .flatMap(connection -> connection.session().stream())
                .filter(session -> session.key().equals(key))
                .toList();
    }

    /** Forgets a connection, and closes its socket after a delay even if the client has not read everything. */
    void onClosed(final FixConnection connection, final NetSocket socket) {
        connections.remove(connection);
        Sockets.closeAfter(vertx, socket, TimeUnit.NANOSECONDS.toMillis(LINGER_NS));
    }

    private void onConnected(final NetSocket socket) {
        // Pending logons are limited separately, so that they do not compete with established sessions.
        final boolean isProxied = settings.tlsByProxy
                && parts.proxies().trustsPeer(socket.remoteAddress().hostAddress());
        if (!parts.channels().admit(socket, pendingQuota, isProxied)) {
            return;
        }
        final FixConnection connection = new FixConnection(this, socket, isProxied);
        connections.add(connection);
        socket.exceptionHandler(ex -> LOGGER.debug("event=fix_error reason={}", ex.toString()));
        socket.closeHandler(closed -> connection.onDisconnected());
        socket.handler(bytes -> {
            connection.onBytes(bytes);
            // Behind a proxy, the client's address arrives with the first bytes.
            if (connection.isAwaitingLogon()
                    && connection.channel().tryEnter(pendingQuota, connection.address()) != null) {
                connection.end(null);
            }
        });
    }
}
