package io.unidatum.exchange.gateway.connection;

import io.unidatum.exchange.client.view.ConnectionView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.orders.AccountCommands;
import io.unidatum.exchange.gateway.orders.CommandOrigin;
import io.unidatum.exchange.gateway.orders.Receipt;
import io.unidatum.exchange.gateway.orders.RequestId;
import io.unidatum.exchange.gateway.view.ConnectionDirectory;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.sbe.common.ConnectionState;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.vertx.core.Context;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cancel-on-disconnect: tells the cluster which logical connections are open, lost or closed, until it knows. Open ones
 * are told again whenever this gateway has a new session with the cluster, because the cluster takes those of a session
 * that ended for lost. An election is no such end. Shared by all kinds of sessions; lives on one event loop.
 */
public final class LogicalConnections {
    /** How often {@link #onTimer} is to be called, ms. */
    public static final long TIMER_MS = 200;

    private static final Logger LOGGER = LoggerFactory.getLogger(LogicalConnections.class);

    private final AccountCommands commands;
    private final LongSupplier clusterSessionId;
    private final ConnectionDirectory directory;
    private final SecureRandom random = new SecureRandom();
    private final Map<Key, Holding> holdings = new HashMap<>();

    private record Key(long account, long connectionId) {}

    private record Holding(LogicalConnection connection, ConnectionHolder holder) {}

    /** What a client is told of its opening. */
    @FunctionalInterface
    public interface Opened {
        /**
         * It is open, or not.
         *
         * @param error null if it is open.
         * @param resumed true if it was known before.
         */
        void on(ApiError error, boolean resumed);
    }

    public LogicalConnections(
            final AccountCommands commands, final LongSupplier clusterSessionId, final ConnectionDirectory directory) {
        this.commands = commands;
        this.clusterSessionId = clusterSessionId;
        this.directory = directory;
    }

    /** An id above 0 for a client that has none. */
    public long newId() {
        return 1 + random.nextLong(ProtocolLimits.MAX_CONNECTION_ID);
    }

    /** Opens a connection for a socket that holds none, or takes it over from whoever holds it. */
    public void open(
            final ConnectionHolder socket,
            final LogicalConnection connection,
            final Context loop,
            final Opened opened) {
        final Key key = new Key(connection.account(), connection.id());
        final Holding before = holdings.put(key, new Holding(connection, socket));
        socket.logical(connection);
        if (before != null) {
            supersede(before.holder());
        }
        final boolean resumed = directory.isKnown(connection.account(), connection.id());
        tell(connection, loop, error -> {
            if (error != null && connection.wanted() == ConnectionState.OPEN) {
                // It may be open all the same if there was no answer: then it is given up.
                connection.want(ConnectionState.LOST);
                if (socket.logical() == connection) {
                    socket.logical(null);
                }
            }
            opened.on(error, resumed);
        });
    }

    /** The socket is gone: its connection is lost, and its grace period begins. */
    public void onSocketClosed(final ConnectionHolder socket, final Context loop) {
        end(socket, ConnectionState.LOST, loop, error -> {});
    }

    /**
     * The client goes for good: its connection's orders are cancelled at once.
     *
     * @param socket that goes; if it holds no connection nothing is done, and nobody told.
     * @param done told once, on the loop: null, or the error.
     */
    public void logOut(final ConnectionHolder socket, final Context loop, final Consumer<ApiError> done) {
        end(socket, ConnectionState.CLOSED, loop, done);
    }

    /** Tells the cluster what it has not been told, or not in its present session. */
    public void onTimer(final Context loop) {
        final long session = clusterSessionId.getAsLong();
        for (final Holding holding : List.copyOf(holdings.values())) {
            if (holding.connection().isToBeTold(session)) {
                tell(holding.connection(), loop, error -> {});
            }
        }
    }

    /** The journal tells of a connection, perhaps one of this gateway's. */
    public void onConnection(final ConnectionView change) {
        final Holding holding = holdings.get(new Key(change.account(), change.connectionId()));
        if (holding == null || !holding.connection().isBefore(change.sequence())) {
            return;
        }
        if (change.sessionId() != holding.connection().sessionId()) {
            if (change.state() == ConnectionState.OPEN) {
                forget(holding.connection());
                supersede(holding.holder());
            }
        } else if (change.state() != ConnectionState.OPEN
                && holding.connection().wanted() == ConnectionState.OPEN) {
            LOGGER.warn(
                    "event=connection_lost_in_cluster account={} connection={} state={}",
                    change.account(),
                    change.connectionId(),
                    change.state());
            holding.connection().forgetTold();
        }
    }

    private void end(
            final ConnectionHolder socket,
            final ConnectionState state,
            final Context loop,
            final Consumer<ApiError> done) {
        final LogicalConnection connection = socket.logical();
        if (connection == null) {
            return;
        }
        connection.want(state);
        socket.logical(null);
        tell(connection, loop, done);
    }

    private void tell(final LogicalConnection connection, final Context loop, final Consumer<ApiError> done) {
        final long session = clusterSessionId.getAsLong();
        if (!connection.isToBeTold(session)) {
            // Under way already: what it is to be is told when that is answered.
            done.accept(null);
            return;
        }
        final ConnectionState state = connection.wanted();
        connection.sending();
        commands.connection(
                        new CommandOrigin(
                                connection.caller(),
                                new RequestId(random.nextLong(), random.nextLong()),
                                connection.id()),
                        connection.sessionId(),
                        state == ConnectionState.OPEN ? connection.gracePeriodNs() : 0,
                        state)
                .whenComplete((result, failure) ->
                        loop.runOnContext(ignored -> done.accept(told(connection, state, session, result, failure))));
    }

    private ApiError told(
            final LogicalConnection connection,
            final ConnectionState state,
            final long session,
            final Receipt result,
            final Throwable failure) {
        if (failure == null) {
            connection.accepted(state, session, result.sequence());
            if (state == ConnectionState.OPEN) {
                directory.opened(connection.account(), connection.id());
            }
            if (connection.isDone()) {
                forget(connection);
            }
            return null;
        }
        connection.failed();
        final ApiError error = Failures.errorOr(
                failure, new ApiError(500, "INTERNAL", "the logical connection could not be opened: send auth again"));
        final boolean isFinal = error.status() < 500 && error.status() != 429;
        if (isFinal) {
            // Superseded or gone, if it was to be lost or closed; refused, if it was to be opened.
            forget(connection);
        }
        if (isFinal && state == ConnectionState.OPEN) {
            LOGGER.info(
                    "event=connection_not_opened account={} connection={} code={}",
                    connection.account(),
                    connection.id(),
                    error.code());
        }
        return state != ConnectionState.OPEN && error.code().equals(RejectReason.UNKNOWN_CONNECTION.name())
                ? null
                : error;
    }

    private void forget(final LogicalConnection connection) {
        final Key key = new Key(connection.account(), connection.id());
        final Holding holding = holdings.get(key);
        if (holding != null && holding.connection() == connection) {
            holdings.remove(key);
        }
    }

    private static void supersede(final ConnectionHolder holder) {
        holder.logical(null);
        holder.superseded(new ApiError(
                409, "CONNECTION_SUPERSEDED", "another session has taken over this connection: this one is closed"));
    }
}
