package io.unidatum.exchange.gateway.protocol.binary;

import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.AccountFeed;
import io.unidatum.exchange.gateway.core.account.MissedFills;
import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.core.auth.TestAccounts;
import io.unidatum.exchange.gateway.core.auth.TrustedProxies;
import io.unidatum.exchange.gateway.core.connection.LogicalConnections;
import io.unidatum.exchange.gateway.core.orders.CommandSender;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import io.unidatum.exchange.gateway.core.view.ReadModelStatus;
import io.unidatum.exchange.gateway.protocol.socket.ClientChannels;
import io.unidatum.exchange.gateway.protocol.socket.SocketQuota;
import io.unidatum.exchange.gateway.protocol.socket.Sockets;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.SessionSignature;
import io.unidatum.exchange.runtime.Metrics;
import io.unidatum.exchange.runtime.duty.PauseDetector;
import io.unidatum.exchange.sbe.common.MessageHeaderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.publicdata.SubscribeDecoder;
import io.unidatum.exchange.sbe.session.HeartbeatDecoder;
import io.unidatum.exchange.sbe.session.LogoutDecoder;
import io.unidatum.exchange.sbe.session.LogoutReason;
import io.unidatum.exchange.sbe.session.NumberedDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the binary port: accepts connections up to the limits, dispatches messages, and runs heartbeats and timeouts.
 */
public final class BinaryVerticle extends VerticleBase {
    /** Time allowed for a client to read the Logout message before its socket is closed. */
    static final long LOGOUT_LINGER_MS = 1_000;

    private static final Logger LOGGER = LoggerFactory.getLogger(BinaryVerticle.class);
    private static final long TICK_MS = 50;

    private final BinaryContext settings;
    private final String host;
    private final CommandSender sender;
    private final KeyCheck keys;
    private final ClientChannels channels;
    private final TrustedProxies proxies;
    private final SocketQuota pendingQuota;
    private final SocketQuota sessionQuota;
    private final EventStreams streams;
    private final BinaryClusterWatch cluster;
    private final BinaryQueries queries;
    private final int maxOrdersPerSecond;
    private final BinaryCounters counters;
    private final BinaryCommandHandler commands;
    private final BinaryLogonHandler logons;
    private final MarketDataSessions marketData;
    private final MessageEncoder messages = new MessageEncoder();
    private final SecureRandom random = new SecureRandom();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Set<BinarySession> sockets = new HashSet<>();
    private final Long2ObjectHashMap<List<BinarySession>> byAccount = new Long2ObjectHashMap<>();
    private final List<BinarySession> dirty = new ArrayList<>();
    private Context loop;
    private NetServer server;
    private PauseDetector pauses;
    private long shortestHeartbeatNs = Long.MAX_VALUE;
    private boolean isTicking;
    private volatile int port;
    private volatile int sessions;

    /** Dependencies shared by all sessions. */
    public record Parts(
            Core core,
            AccountFeed feed,
            MissedFills missedFills,
            BooleanSupplier hasCluster,
            KeyCheck keys,
            TestAccounts testAccounts,
            CommandSender sender,

            LogicalConnections connections,
            Supplier<Context> connectionsLoop,
            MarketDataSessions.Parts marketData,
            ClientChannels channels,
            Metrics metrics) {}

    /**
     * Constructs the port; it is opened when the verticle is deployed.
     *
     * @param windowSize the gateway's maximum number of in-flight commands; binary sessions may use half.
     * @param maxOrdersPerSecond the per-account limit advertised at logon.
     */
    public BinaryVerticle(
            final String host,
            final BinaryContext settings,
            final int windowSize,
            final int maxOrdersPerSecond,
            final Parts parts) {
        this.host = host;
        this.settings = settings;
        this.sender = parts.sender();
        this.keys = parts.keys();
        this.channels = parts.channels();
        this.proxies = parts.core().authenticator().proxies();
        this.pendingQuota = channels.quota("binary_pending", settings.maxSessions);
        this.sessionQuota = channels.quota("binary", settings.maxSessions);
        final ReadModel readModel = parts.core().readModel();
        this.streams = new EventStreams(this, parts, settings.replayBytes);
        this.cluster = new BinaryClusterWatch(
                parts.hasCluster(), parts.sender()::silenceNs, () -> isCurrent(readModel), readModel::journalEnd);
        this.queries = new BinaryQueries(this, parts.core());
        this.maxOrdersPerSecond = maxOrdersPerSecond;
        // Leave half of the window to the other protocols, so that market makers cannot starve them.
        final ResponseQueue responses =
                new ResponseQueue(Math.max(1, windowSize / 2), () -> loop.runOnContext(done -> drain()));
        this.counters = new BinaryCounters(parts.metrics(), this::openSessions, responses::inFlight);
        this.commands = new BinaryCommandHandler(this, parts, responses, counters, settings.maxInFlight);
        this.logons = new BinaryLogonHandler(this, parts, streams);
        this.marketData = new MarketDataSessions(this, parts.marketData(), settings.maxMarketDataSessions, channels);
    }

    public int port() {
        return port;
    }

    /** Returns the number of logged-on sessions. May be called from any thread. */
    public int openSessions() {
        return sessions;
    }

    /** Returns this port's event loop, or null before deployment. */
    public Context loop() {
        return loop;
    }

    Vertx vertx() {
        return vertx;
    }

    @Override
    public Future<?> start() {
        loop = context;
        pauses = channels.watch(context);
        server = Sockets.server(vertx, host, settings.port, settings.tls, settings.logonTimeout);
        server.connectHandler(this::onConnected);
        server.exceptionHandler(ex -> LOGGER.debug("event=binary_not_connected reason={}", ex.toString()));
        vertx.setPeriodic(MarketDataSessions.TICK_MS, timer -> marketData.onTick());
        return server.listen().onSuccess(listening -> port = listening.actualPort());
    }

    @Override
    public Future<?> stop() {
        List.copyOf(sockets).forEach(session -> session.end(LogoutReason.GOING_AWAY, "the gateway is stopping"));
        return server == null ? Future.succeededFuture() : server.close();
    }

    MessageEncoder messages() {
        return messages;
    }

    BinaryCounters counters() {
        return counters;
    }

    /** Queues a task on this port's event loop, in submission order. May be called from any thread. */
    void onLoop(final Runnable task) {
        loop.runOnContext(done -> {
            task.run();
            flush();
        });
    }

    void dirty(final BinarySession session) {
        if (!session.isDirty) {
            session.isDirty = true;
            dirty.add(session);
        }
    }

    /** Whether every heartbeat of a session, with or without private events, would now be flagged as stale. */
    boolean hasLostCluster(final boolean needsEvents) {
        cluster.poll(System.nanoTime(), shortestHeartbeatNs);
        return cluster.isLost(needsEvents);
    }

    /** Counts a new session of an account if the limits allow it. */
    boolean admit(final BinarySession candidate, final long account) {
        final List<BinarySession> own = byAccount.get(account);
        return (own == null || own.size() < settings.maxSessionsPerAccount)
                && keys.hasRoomInFirm(
                        account,
                        byAccount.values().stream()
                                .flatMap(List::stream)
                                .mapToLong(session -> session.caller.account()),
                        settings.maxSessionsPerAccount)
                && candidate.channel.tryEnter(sessionQuota, candidate.address()) == null;
    }

    /** Registers an authenticated session, which now counts towards the limits. */
    void onCaller(final BinarySession session) {
        byAccount
                .computeIfAbsent(session.caller.account(), account -> new ArrayList<>())
                .add(session);
        sessions++;
    }

    void accepted(final BinarySession session, final boolean isResumed, final byte[] proof) {
        counters.onLogon();
        session.sendEncoded(messages.accepted(
                session,
                isResumed,
                proof,
                sender.clusterTimeNs(),
                sender.lastSequence(),
                maxOrdersPerSecond,
                settings.maxInFlight));
        LOGGER.info(
                "event=binary_logon account={} key={} connection={} resumed={}",
                Long.toUnsignedString(session.caller.account()),
                Long.toUnsignedString(session.caller.apiKeyId()),
                session.connectionId,
                isResumed);
    }

    private void onConnected(final NetSocket socket) {
        // Pending logons are limited separately, so that they do not compete with established sessions.
        final boolean isProxied =
                settings.tlsByProxy && proxies.trustsPeer(socket.remoteAddress().hostAddress());
        if (!channels.admit(socket, pendingQuota, isProxied)) {
            counters.onReject(RejectCode.TOO_MANY_SESSIONS);
            return;
        }
        final byte[] nonce = new byte[SessionSignature.LENGTH];
        random.nextBytes(nonce);
        final BinarySession session = new BinarySession(this, socket, nonce, settings, isProxied);
        sockets.add(session);
        startTicks();
        socket.exceptionHandler(ex -> LOGGER.debug("event=binary_error reason={}", ex.toString()));
        socket.closeHandler(done -> onClosed(session));
        socket.handler(bytes -> {
            if (session.state() == BinarySession.State.ACTIVE) {
                endIfKeyChanged(session);
            }
            session.onBytes(bytes, (buffer, offset, length) -> onMessage(session, buffer, offset, length));
            // Behind a proxy, the client's address arrives with the first bytes.
            if (session.state() == BinarySession.State.CONNECTED
                    && session.channel.tryEnter(pendingQuota, session.address()) != null) {
                session.refuse(RejectCode.TOO_MANY_SESSIONS, 0);
            }
            flush();
        });
        session.sendEncoded(messages.challenge(nonce, sender.clusterTimeNs(), settings.logonTimeout.toMillis()));
        flush();
    }

    private boolean onMessage(
            final BinarySession session, final UnsafeBuffer buffer, final int offset, final int length) {
        session.translate(buffer, offset, length);
        switch (session.state()) {
            case CONNECTED:
                return CommandGate.schemaId(buffer, offset) == SubscribeDecoder.SCHEMA_ID
                        ? marketData.onMessage(session, buffer, offset, length)
                        : logons.onLogon(session, buffer, offset, length);
            case MARKET_DATA:
                return marketData.onMessage(session, buffer, offset, length);
            case ACTIVE:
                break;
            case LOGGING_OUT:
                return true;
            case LOGGING_ON:
            default:
                session.refuse(RejectCode.NOT_LOGGED_ON, 0);
                return false;
        }
        if (CommandGate.schemaId(buffer, offset) == NewOrderDecoder.SCHEMA_ID) {
            return commands.onCommand(session, buffer, offset, length) && session.isActive();
        }
        header.wrap(buffer, offset);
        if (header.schemaId() == NumberedDecoder.SCHEMA_ID && header.templateId() == NumberedDecoder.TEMPLATE_ID) {
            return commands.onNumbered(session, buffer, offset, length) && session.isActive();
        }
        final boolean isWhole = header.schemaId() == HeartbeatDecoder.SCHEMA_ID
                && length == MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength();
        if (isWhole && header.templateId() == HeartbeatDecoder.TEMPLATE_ID) {
            return true;
        }
        if (isWhole && header.templateId() == LogoutDecoder.TEMPLATE_ID) {
            logons.onLogout(session);
            return true;
        }
        if (isWhole && queries.onMessage(session, buffer, offset)) {
            return session.isActive();
        }
        session.refuse(RejectCode.BAD_MESSAGE, header.templateId());
        return false;
    }

    private void onClosed(final BinarySession session) {
        sockets.remove(session);
        session.onClosed();
        marketData.onClosed(session);
        if (session.caller != null) {
            sessions--;
            final long account = session.caller.account();
            final List<BinarySession> own = byAccount.get(account);
            own.remove(session);
            streams.onClosed(session);
            if (own.isEmpty()) {
                byAccount.remove(account);
            }
            if (session.hold != null) {
                session.hold.lose();
            }
        }
    }

    private void drain() {
        commands.drainResponses();
        flush();
    }

    /** Ticks for as long as there are sockets, so that the loop of an unused port sleeps. */
    private void startTicks() {
        if (isTicking) {
            return;
        }
        isTicking = true;
        cluster.poll(System.nanoTime(), shortestHeartbeatNs);
        vertx.setPeriodic(TICK_MS, timer -> {
            onTick();
            if (sockets.isEmpty()) {
                isTicking = false;
                vertx.cancelTimer(timer);
            }
        });
    }

    private void onTick() {
        final long nowNs = System.nanoTime();
        final long logonNs = settings.logonTimeout.toNanos();
        cluster.poll(nowNs, shortestHeartbeatNs);
        if (!cluster.isLost(true)) {
            streams.continueInterrupted();
        }
        shortestHeartbeatNs = Long.MAX_VALUE;
        for (final BinarySession session : List.copyOf(sockets)) {
            switch (session.state()) {
                case CONNECTED, LOGGING_ON -> {
                    if (nowNs - session.connectedNs > logonNs) {
                        session.refuse(RejectCode.LOGON_TIMEOUT, 0);
                    }
                }
                case ACTIVE, LOGGING_OUT -> keepAlive(session, nowNs);
                default -> {
                    // The session has ended, or is a market data session with its own timers.
                }
            }
        }
        flush();
    }

    private void keepAlive(final BinarySession session, final long nowNs) {
        final long intervalNs = TimeUnit.MILLISECONDS.toNanos(session.heartbeatMs);
        final boolean isStale = cluster.isStale(nowNs, intervalNs, session.eventsAfter >= 0);
        shortestHeartbeatNs = Math.min(shortestHeartbeatNs, intervalNs);
        queries.sendChangedDefinitions(session);
        // After a pause of the gateway, this tick runs before the input that has waited is read, cancels included.
        if (pauses.polledSinceNs() - session.lastReadNs > ProtocolLimits.SILENT_INTERVALS * intervalNs) {
            session.end(LogoutReason.HEARTBEAT_TIMEOUT, "silent for three heartbeat intervals");
        } else if (!endIfKeyChanged(session) && (nowNs - session.nextHeartbeatNs >= 0 || isStale != session.isStale)) {
            session.isStale = isStale;
            session.nextHeartbeatNs = nowNs + intervalNs;
            session.sendEncoded(messages.heartbeat(sender.clusterTimeNs(), streams.sentThrough(session), isStale));
        }
    }

    private boolean endIfKeyChanged(final BinarySession session) {
        if (keys.isUnchanged(session.caller)) {
            return false;
        }
        session.end(LogoutReason.KEY_CHANGED, "the API key was changed: log on again");
        return true;
    }

    private static boolean isCurrent(final ReadModel readModel) {
        final ReadModelStatus status = readModel.status();
        return status.ready() && status.connected() && readModel.lateness() == null;
    }

    private void flush() {
        for (int i = 0; i < dirty.size(); i++) {
            dirty.get(i).flush();
        }
        dirty.clear();
    }
}
