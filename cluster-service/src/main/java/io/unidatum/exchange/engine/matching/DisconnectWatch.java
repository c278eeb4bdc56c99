package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.Timed;
import io.unidatum.exchange.engine.events.ProtectionEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;
import io.unidatum.exchange.sbe.common.ConnectionState;

/** Implements cancel-on-disconnect by tracking when connections are opened, lost and closed. */
public final class DisconnectWatch {
    private final ExchangeState state;
    private final ProtectionEvents events;
    private final MassCancellation cancellation;

    public DisconnectWatch(
            final ExchangeState state, final ProtectionEvents events, final MassCancellation cancellation) {
        this.state = state;
        this.events = events;
        this.cancellation = cancellation;
    }

    /** Opens a connection, or resumes it for another session. */
    public void open(
            final int account,
            final long id,
            final long sessionId,
            final long gracePeriodNs,
            final long clusterSessionId) {
        WatchedConnection connection = state.connections.get(account, id);
        if (connection == null) {
            connection = state.connections.open(account, id, clusterSessionId);
            connection.lowestOrderId(state.nextOrderId());
        } else {
            state.connections.move(connection, clusterSessionId);
            state.deadlines.connections.remove(connection);
        }
        connection.sessionId(sessionId);
        connection.gracePeriodNs(gracePeriodNs);
        connection.deadline(0);
        events.connectionChanged(connection, ConnectionState.OPEN);
    }

    /** Starts or restarts a connection's grace period. A connection without one is closed immediately. */
    public void lose(final WatchedConnection connection, final long now) {
        lose(connection, connection.gracePeriodNs(), now);
    }

    private void lose(final WatchedConnection connection, final long periodNs, final long now) {
        state.barrier.preserveAccount(connection.account);
        if (periodNs == 0) {
            close(connection);
        } else {
            connection.deadline(Money.addSaturating(now, periodNs));
            state.deadlines.connections.set(connection, connection.deadline());
            events.connectionChanged(connection, ConnectionState.LOST);
        }
    }

    /** Extends the grace periods of lost connections by the time that the cluster had no leader. */
    public void prolong(final long gapNs) {
        for (final Timed timed : state.deadlines.connections.byId()) {
            final WatchedConnection connection = (WatchedConnection) timed;
            if (connection.deadline() <= state.time() - gapNs) {
                // The grace period ended before the gap, so the connection's orders are already overdue.
                continue;
            }
            state.barrier.preserveAccount(connection.account);
            connection.deadline(Money.addSaturating(connection.deadline(), gapNs));
            state.deadlines.connections.set(connection, connection.deadline());
            events.connectionChanged(connection, ConnectionState.LOST);
        }
    }

    /** Ends a connection and cancels its orders. */
    public void close(final WatchedConnection connection) {
        state.deadlines.connections.remove(connection);
        state.connections.close(connection);
        connection.deadline(0);
        events.connectionChanged(connection, ConnectionState.CLOSED);
        cancellation.cancel(connection);
    }

    /** Closes a connection whose grace period has expired. */
    public void onDue(final WatchedConnection connection, final long now) {
        close(connection);
    }

    /**
     * Marks the connections of a closed cluster session as lost. The gateway and its clients may still be alive,
     * because a restarted leader closes all sessions. From encoding version 4, a minimum grace period therefore gives
     * the gateway time to reconnect and resume them, even if their own grace period is shorter or zero.
     */
    public void onSessionClosed(final long clusterSessionId, final long now) {
        final long graceNs = state.hasGatewayGracePeriod() ? EngineLimits.GATEWAY_GRACE_PERIOD_NS : 0;
        for (final WatchedConnection connection : state.connections.ofSession(clusterSessionId)) {
            if (!connection.isLost()) {
                lose(connection, Math.max(connection.gracePeriodNs(), graceNs), now);
            }
        }
    }
}
