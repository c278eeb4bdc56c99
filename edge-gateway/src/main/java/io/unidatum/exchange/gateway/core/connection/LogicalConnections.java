package io.unidatum.exchange.gateway.core.connection;

import io.unidatum.exchange.client.view.ConnectionView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.unidatum.exchange.gateway.core.orders.Receipt;
import io.unidatum.exchange.gateway.core.view.ConnectionDirectory;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.SessionIds;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.vertx.core.Context;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements cancel on disconnect by reporting to the cluster which logical connections are open, lost or closed, and
 * retrying until it acknowledges.
 *
 * <p>When a gateway's cluster session ends, the cluster treats its connections as lost, so open ones are reported again
 * in each new session. A leader election does not end the session.
 *
 * <p>Any client can take a connection over, but one that reconnects with its {@linkplain SessionIds fencing token}
 * cannot take it back, and neither can a request that was sent before the present holder came.
 * Shared by all protocols and confined to one event loop.
 */
public final class LogicalConnections {
    /** The interval at which {@link #onTimer} must be called. */
    public static final long TIMER_MS = 200;

    private static final Logger LOGGER = LoggerFactory.getLogger(LogicalConnections.class);
    private static final ApiError SUPERSEDED = ApiError.conflict(
                    "CONNECTION_SUPERSEDED", "another session has taken over this connection: this one is closed")
            .error();

    /** No client gives up on a gateway and opens its connection at another one in less time. */
    private static final long MAX_TAKEOVER_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    private final Cluster cluster;
    private final LongSupplier clusterSessionId;
    private final LongSupplier clusterTimeNs;
    private final ConnectionDirectory directory;
    private final ReopenGate reopenGate;
    private final SecureRandom random = new SecureRandom();
    private final Map<Key, Holding> holdings = new HashMap<>();

    /** Connections whose successor here could not be opened, and whose end the cluster has yet to acknowledge. */
    private final Set<LogicalConnection> displaced = new HashSet<>();

    private record Key(long account, long connectionId) {}

    private record Holding(LogicalConnection connection, ConnectionHolder holder) {}

    /** Sends a connection's state to the cluster. */
    @FunctionalInterface
    public interface Cluster {
        CompletableFuture<Receipt> report(
                CommandOrigin origin, long sessionId, long gracePeriodNs, ConnectionState state);
    }

    /** Callback for an attempt to open a connection. */
    @FunctionalInterface
    public interface Opened {
        /**
         * Reports the result.
         *
         * @param error null on success.
         * @param resumed true if the connection already existed.
         */
        void on(ApiError error, boolean resumed);
    }

    public LogicalConnections(
            final Cluster cluster,
            final LongSupplier clusterSessionId,
            final LongSupplier clusterTimeNs,
            final ConnectionDirectory directory,
            final ReopenGate reopenGate) {
        this.cluster = cluster;
        this.clusterTimeNs = clusterTimeNs;
        this.clusterSessionId = clusterSessionId;
        this.directory = directory;
        this.reopenGate = reopenGate;
    }

    /** Generates a random positive id. */
    public long newId() {
        return 1 + random.nextLong(ProtocolLimits.MAX_CONNECTION_ID);
    }

    /**
     * Returns the fencing token for a takeover that may have waited in a socket. It is 0 for a prompt one. A delayed
     * one gets the token of its time, so that it yields to any session that has opened the connection since. Thread
     * safe.
     *
     * @param notBeforeMs the earliest real time at which the request can have arrived.
     * @param greetedNs the {@link System#nanoTime()} of the gateway's greeting, which the request answers.
     */
    public long tokenOfTakeover(final long notBeforeMs, final long greetedNs) {
        final long waitedNs = Math.min(
                TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - notBeforeMs), System.nanoTime() - greetedNs);
        return tokenOfTakeover(waitedNs);
    }

    long tokenOfTakeover(final long waitedNs) {
        return waitedNs < MAX_TAKEOVER_DELAY_NS
                ? 0
                : TimeUnit.NANOSECONDS.toSeconds(clusterTimeNs.getAsLong() - waitedNs);
    }

    /**
     * Creates a connection that has yet to be opened.
     *
     * @param fencingToken that of a client which reconnects, or 0 to take the connection over.
     */
    public LogicalConnection create(
            final Caller caller, final long id, final long gracePeriodNs, final long fencingToken) {
        final boolean isReconnect = fencingToken != 0;
        // The time orders takeovers that this gateway has not heard of, or has forgotten.
        final long token = isReconnect
                ? fencingToken
                : Math.max(
                        TimeUnit.NANOSECONDS.toSeconds(clusterTimeNs.getAsLong()),
                        latestToken(new Key(caller.account(), id)) + 1);
        return new LogicalConnection(caller, id, SessionIds.of(token, isReconnect, random.nextLong()), gracePeriodNs);
    }

    /**
     * Opens a connection for a socket that has none, superseding any previous holder. If the client was itself
     * superseded while disconnected, its socket is notified, and {@code opened} is not called.
     */
    public void open(
            final ConnectionHolder socket,
            final LogicalConnection connection,
            final Context loop,
            final Opened opened) {
        final Key key = new Key(connection.account(), connection.id());
        if (SessionIds.isFencedBy(connection.sessionId(), latestToken(key))) {
            supersede(socket);
            return;
        }
        final Holding before = holdings.put(key, new Holding(connection, socket));
        socket.logical(connection);
        if (before != null) {
            supersede(before.holder());
        }
        final boolean resumed = directory.isKnown(connection.account(), connection.id());
        report(connection, loop, error -> {
            if (error == SUPERSEDED) {
                return;
            }
            if (error != null && connection.wanted() == ConnectionState.OPEN) {
                // After a timeout the connection may be open in the cluster, so report it as lost.
                connection.want(ConnectionState.LOST);
                if (socket.logical() == connection) {
                    socket.logical(null);
                }
            }
            if (error != null && before != null) {
                // The cluster may still have the previous holder, and accepts the loss only under that session id.
                before.connection().want(ConnectionState.LOST);
                displaced.add(before.connection());
            }
            opened.on(error, resumed);
        });
    }

    /** Marks the socket's connection as lost, which starts its grace period. */
    public void onSocketClosed(final ConnectionHolder socket, final Context loop) {
        final LogicalConnection connection = detach(socket, ConnectionState.LOST);
        if (connection != null) {
            report(connection, loop, error -> {});
        }
    }

    /**
     * Closes the socket's connection permanently, which cancels its orders immediately.
     *
     * @param socket the holder; if it has no connection, nothing happens and {@code done} is not called.
     * @param done called once on the loop, with the error, or with null once the cluster has ended the connection.
     *     After a temporary error the socket holds the connection again, so that it can repeat the logout.
     */
    public void logOut(final ConnectionHolder socket, final Context loop, final Consumer<ApiError> done) {
        final LogicalConnection connection = detach(socket, ConnectionState.CLOSED);
        if (connection == null) {
            return;
        }
        connection.whenIdle(() -> report(connection, loop, error -> {
            if (error != null && !error.isFinal() && socket.logical() == null) {
                socket.logical(connection);
            }
            done.accept(error);
        }));
    }

    /** Sends unacknowledged state changes, and reopens connections after a change of cluster session. */
    public void onTimer(final Context loop) {
        final long session = clusterSessionId.getAsLong();
        final boolean mayReopen = reopenGate.onTick();
        for (final Holding holding : List.copyOf(holdings.values())) {
            final boolean isHeldBack = !mayReopen && holding.connection().wanted() == ConnectionState.OPEN;
            if (!isHeldBack && holding.connection().needsReport(session)) {
                report(holding.connection(), loop, error -> {});
            }
        }
        displaced.removeIf(LogicalConnection::isDone);
        for (final LogicalConnection connection : List.copyOf(displaced)) {
            report(connection, loop, error -> {});
        }
    }

    /** Handles a connection event from the journal, which may concern any gateway. */
    public void onConnection(final ConnectionView change) {
        final Holding holding = holdings.get(new Key(change.account(), change.connectionId()));
        if (holding == null || !holding.connection().isBefore(change.sequence())) {
            return;
        }
        if (change.sessionId() != holding.connection().sessionId()) {
            if (change.state() == ConnectionState.OPEN) {
                onOpenedElsewhere(holding, change.sessionId());
            }
        } else if (change.state() != ConnectionState.OPEN
                && holding.connection().wanted() == ConnectionState.OPEN) {
            LOGGER.warn(
                    "event=connection_lost_in_cluster account={} connection={} state={}",
                    change.account(),
                    change.connectionId(),
                    change.state());
            holding.connection().resetReported();
        }
    }

    private void onOpenedElsewhere(final Holding holding, final long sessionId) {
        final LogicalConnection connection = holding.connection();
        if (connection.wanted() == ConnectionState.OPEN
                && SessionIds.isFencedBy(sessionId, connection.fencingToken())) {
            // A gateway that had not heard of the takeover has let the superseded client back in.
            connection.resetReported();
        } else {
            forget(connection);
            supersede(holding.holder());
        }
    }

    /** Returns the fencing token of the connection's latest holder that is known here, or 0. */
    private long latestToken(final Key key) {
        final Holding holding = holdings.get(key);
        return Math.max(
                holding == null ? 0 : holding.connection().fencingToken(),
                SessionIds.tokenOf(directory.lastSessionId(key.account(), key.connectionId())));
    }

    private static LogicalConnection detach(final ConnectionHolder socket, final ConnectionState state) {
        final LogicalConnection connection = socket.logical();
        if (connection != null) {
            connection.want(state);
            socket.logical(null);
        }
        return connection;
    }

    private void report(final LogicalConnection connection, final Context loop, final Consumer<ApiError> done) {
        final long session = clusterSessionId.getAsLong();
        if (!connection.needsReport(session)) {
            // Either nothing has changed, or a command is in flight and the timer sends the new state afterwards.
            done.accept(null);
            return;
        }
        final ConnectionState state = connection.wanted();
        connection.sending();
        cluster.report(
                        new CommandOrigin(connection.caller(), GatewayRequestId.random(), connection.id()),
                        connection.sessionId(),
                        state == ConnectionState.OPEN ? connection.gracePeriodNs() : 0,
                        state)
                .whenComplete((result, failure) -> loop.runOnContext(ignored -> {
                    done.accept(onReported(connection, state, session, result, failure));
                    connection.onIdle();
                }));
    }

    private ApiError onReported(
            final LogicalConnection connection,
            final ConnectionState state,
            final long session,
            final Receipt result,
            final Throwable failure) {
        if (failure == null) {
            connection.accepted(state, session, result.sequence());
            if (state == ConnectionState.OPEN) {
                directory.opened(connection.account(), connection.id(), connection.sessionId());
            }
            if (connection.isDone()) {
                forget(connection);
            }
            return null;
        }
        connection.failed();
        final ApiError error = Failures.errorOr(
                failure, ApiError.internal("the logical connection could not be opened: send auth again"));
        if (state == ConnectionState.OPEN && error.code().equals(RejectReason.UNKNOWN_CONNECTION.name())) {
            onFenced(connection);
            return SUPERSEDED;
        }
        final boolean isFinal = error.isFinal();
        if (isFinal) {
            // Retrying is pointless: the connection was superseded, has already ended, or may not be opened.
            forget(connection);
        }
        if (isFinal && state == ConnectionState.OPEN) {
            LOGGER.info(
                    "event=connection_not_opened account={} connection={} code={}",
                    connection.account(),
                    connection.id(),
                    error.code());
        }
        if (!error.code().equals(RejectReason.UNKNOWN_CONNECTION.name())) {
            return error;
        }
        // Either the connection has ended with its orders, or another session holds it and they are still open.
        return directory.isKnown(connection.account(), connection.id()) ? SUPERSEDED : null;
    }

    /** The cluster knows a later holder, of whom this gateway has not heard yet. */
    private void onFenced(final LogicalConnection connection) {
        final Holding holding = holdings.get(new Key(connection.account(), connection.id()));
        forget(connection);
        if (holding != null && holding.holder().logical() == connection) {
            supersede(holding.holder());
        }
    }

    private void forget(final LogicalConnection connection) {
        displaced.remove(connection);
        final Key key = new Key(connection.account(), connection.id());
        final Holding holding = holdings.get(key);
        if (holding != null && holding.connection() == connection) {
            holdings.remove(key);
        }
    }

    private static void supersede(final ConnectionHolder holder) {
        holder.logical(null);
        holder.superseded(SUPERSEDED);
    }
}
