package io.unidatum.exchange.engine.state.accounts;

import io.unidatum.exchange.engine.base.Timed;

/** A logical connection that is subject to cancel-on-disconnect. */
public final class WatchedConnection implements Timed {
    public final int account;
    /** The connection id, treated as unsigned. */
    public final long id;

    private long sessionId;
    private long gracePeriodNs;
    private long clusterSessionId;
    private long deadline;
    private WatchedConnection next;
    private long lowestOrderId;
    private final long accountId;
    private int heapIndex = NOT_TIMED;

    public WatchedConnection(final int account, final long accountId, final long id) {
        this.accountId = accountId;
        this.account = account;
        this.id = id;
    }

    /** The client session that currently owns the connection. */
    public long sessionId() {
        return sessionId;
    }

    public void sessionId(final long value) {
        sessionId = value;
    }

    public long gracePeriodNs() {
        return gracePeriodNs;
    }

    public void gracePeriodNs(final long value) {
        gracePeriodNs = value;
    }

    /** The cluster session through which the connection was opened. */
    public long clusterSessionId() {
        return clusterSessionId;
    }

    public void clusterSessionId(final long value) {
        clusterSessionId = value;
    }

    /** The cluster time (ns) at which the orders of a lost connection are cancelled; 0 if it is not lost. */
    public long deadline() {
        return deadline;
    }

    public void deadline(final long value) {
        deadline = value;
    }

    /** The account's next connection, in order of unsigned id. */
    public WatchedConnection next() {
        return next;
    }

    public void next(final WatchedConnection value) {
        next = value;
    }

    /** No order with a lower id belongs to it. A search hint that is not replicated state, and 0 after a snapshot. */
    public long lowestOrderId() {
        return lowestOrderId;
    }

    public void lowestOrderId(final long value) {
        lowestOrderId = value;
    }

    public boolean isLost() {
        return deadline != 0;
    }

    @Override
    public int owner() {
        return account;
    }

    @Override
    public long timedId() {
        return accountId;
    }

    @Override
    public long timedSubId() {
        // Flip the sign bit, so that a signed comparison gives the unsigned order.
        return id ^ Long.MIN_VALUE;
    }

    @Override
    public int heapIndex() {
        return heapIndex;
    }

    @Override
    public void heapIndex(final int index) {
        heapIndex = index;
    }
}
