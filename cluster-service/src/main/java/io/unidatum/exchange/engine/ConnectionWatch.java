package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.ConnectionState;

/** Cancel-on-disconnect: what happens when a connection is opened, lost or closed. */
final class ConnectionWatch {
    private final ExchangeState state;
    private final ProtectionEvents events;
    private final MassCancellation cancellation;

    ConnectionWatch(final ExchangeState state, final ProtectionEvents events, final MassCancellation cancellation) {
        this.state = state;
        this.events = events;
        this.cancellation = cancellation;
    }

    /** Opens a connection, or resumes it for another session. */
    void open(
            final Account account,
            final long id,
            final long sessionId,
            final long gracePeriodNs,
            final long clusterSessionId) {
        Connection connection = state.connections.get(account, id);
        if (connection == null) {
            connection = state.connections.open(account, id, clusterSessionId);
        } else {
            state.connections.move(connection, clusterSessionId);
            state.deadlines.connections.remove(connection);
        }
        connection.sessionId = sessionId;
        connection.gracePeriodNs = gracePeriodNs;
        connection.deadline = 0;
        events.connectionChanged(connection, ConnectionState.OPEN);
    }

    /** Begins a connection's grace period, anew if it was lost already; without one it is closed at once. */
    void lose(final Connection connection, final long now) {
        lose(connection, connection.gracePeriodNs, now);
    }

    private void lose(final Connection connection, final long periodNs, final long now) {
        if (periodNs == 0) {
            close(connection);
        } else {
            connection.deadline = Money.addSaturating(now, periodNs);
            state.deadlines.connections.set(connection, connection.deadline);
            events.connectionChanged(connection, ConnectionState.LOST);
        }
    }

    /** Nobody led the cluster for a while: lost connections have as much longer. */
    void prolong(final long gapNs) {
        for (final Timed timed : state.deadlines.connections.byId()) {
            final Connection connection = (Connection) timed;
            connection.deadline = Money.addSaturating(connection.deadline, gapNs);
            state.deadlines.connections.set(connection, connection.deadline);
            events.connectionChanged(connection, ConnectionState.LOST);
        }
    }

    /** Ends a connection and cancels its orders. */
    void close(final Connection connection) {
        state.deadlines.connections.remove(connection);
        state.connections.close(connection);
        connection.deadline = 0;
        events.connectionChanged(connection, ConnectionState.CLOSED);
        cancellation.cancel(connection);
    }

    /** A connection's grace period is over. */
    void onDue(final Connection connection, final long now) {
        close(connection);
    }

    /**
     * A session of the cluster has ended: what was opened through it is lost. That the gateway is gone, and its clients
     * with it, is not said: a leader that was restarted ends all sessions. So a gateway has time to come back and to
     * open those that live, also if they have no grace period or a short one.
     */
    void onSessionClosed(final long clusterSessionId, final long now) {
        final long graceNs = state.knowsVersion4() ? EngineLimits.GATEWAY_GRACE_PERIOD_NS : 0;
        for (final Connection connection : state.connections.ofSession(clusterSessionId)) {
            if (!connection.isLost()) {
                lose(connection, Math.max(connection.gracePeriodNs, graceNs), now);
            }
        }
    }
}
