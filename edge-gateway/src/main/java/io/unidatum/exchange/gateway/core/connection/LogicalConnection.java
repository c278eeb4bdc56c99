package io.unidatum.exchange.gateway.core.connection;

import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.protocol.SessionIds;
import io.unidatum.exchange.sbe.common.ConnectionState;

/**
 * A logical connection that a local session holds, or whose end has yet to be reported to the cluster. Confined to the
 * event loop of {@link LogicalConnections}, except that any thread may read the final fields.
 */
public final class LogicalConnection {
    private static final long NEVER = Long.MIN_VALUE;

    private final Caller caller;
    private final long id;
    private final long sessionId;
    private final long gracePeriodNs;
    private ConnectionState wanted = ConnectionState.OPEN;
    private ConnectionState reported = ConnectionState.NULL_VAL;
    private long reportedSessionId = NEVER;
    private long openedSequence = Long.MAX_VALUE;
    private boolean inFlight;
    private Runnable afterReport;

    /** Creates a connection that has yet to be opened in the cluster. */
    LogicalConnection(final Caller caller, final long id, final long sessionId, final long gracePeriodNs) {
        this.caller = caller;
        this.id = id;
        this.sessionId = sessionId;
        this.gracePeriodNs = gracePeriodNs;
    }

    Caller caller() {
        return caller;
    }

    public long account() {
        return caller.account();
    }

    /** Returns the positive id by which the client identifies the connection. */
    public long id() {
        return id;
    }

    /** Identifies the current holder. Opening the connection with another session id supersedes it. */
    long sessionId() {
        return sessionId;
    }

    long fencingToken() {
        return SessionIds.tokenOf(sessionId);
    }

    long gracePeriodNs() {
        return gracePeriodNs;
    }

    ConnectionState wanted() {
        return wanted;
    }

    /** Sets the desired state. CLOSED is final, so a later loss does not undo a logout. */
    void want(final ConnectionState state) {
        if (wanted != ConnectionState.CLOSED) {
            wanted = state;
        }
    }

    /**
     * Whether the state must be sent to the cluster. An open connection is reported again in each new cluster session.
     */
    boolean needsReport(final long clusterSessionId) {
        return !inFlight
                && (reported != wanted || wanted == ConnectionState.OPEN && reportedSessionId != clusterSessionId);
    }

    /** Whether the connection has ended and the cluster has acknowledged that. */
    boolean isDone() {
        return wanted != ConnectionState.OPEN && reported == wanted;
    }

    void sending() {
        inFlight = true;
    }

    void accepted(final ConnectionState state, final long clusterSessionId, final long sequence) {
        inFlight = false;
        reported = state;
        reportedSessionId = clusterSessionId;
        if (state == ConnectionState.OPEN && sequence != 0) {
            openedSequence = sequence;
        }
    }

    void failed() {
        inFlight = false;
    }

    /** Runs an action once no report is in flight. Only one action can wait. */
    void whenIdle(final Runnable action) {
        if (inFlight) {
            afterReport = action;
        } else {
            action.run();
        }
    }

    /** Runs the action that waits for the report that has just ended, if there is one. */
    void onIdle() {
        final Runnable action = afterReport;
        afterReport = null;
        if (action != null) {
            whenIdle(action);
        }
    }

    /** Forces a reopen after the cluster has lost or closed a connection that is still held here. */
    void resetReported() {
        reported = ConnectionState.NULL_VAL;
    }

    /** Whether the connection was opened before the given event. */
    boolean isBefore(final long sequence) {
        return openedSequence < sequence;
    }
}
