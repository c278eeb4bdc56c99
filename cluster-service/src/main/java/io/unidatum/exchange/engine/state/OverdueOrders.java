package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.sbe.common.CancelReason;

/**
 * Recognises overdue orders: those that are still open although their expiry time, dead-man timer or connection's grace
 * period has passed. They exist only while more is due than one step removes, and they never trade. Whether an order is
 * overdue follows from the deadlines and the time, so neither the order nor a snapshot records it.
 */
public final class OverdueOrders {
    /** The most open orders that are searched for overdue ones before each command of their account. */
    public int searchLimit = EngineLimits.OVERDUE_SEARCH_LIMIT;

    private final ExchangeState state;
    private boolean hasBacklog;

    OverdueOrders(final ExchangeState state) {
        this.state = state;
    }

    /** Notes whether anything is due. Call this whenever the time has advanced, before the due actions run. */
    public void refresh() {
        hasBacklog = state.deadlines.next() <= state.time || !state.purges.isEmpty();
    }

    /** Whether any order may be overdue. This is all that trading pays for while none is. */
    public boolean mayExist() {
        return hasBacklog && state.tradesAroundOverdueOrders();
    }

    /** Returns the reason for which an order is overdue, or null if it is not. */
    public CancelReason reason(final EngineOrder order) {
        if (order.expireTime != 0 && order.expireTime <= state.time) {
            return CancelReason.EXPIRED;
        }
        if (hasDueTimer(order.account) || hasDueFirmTimer(order.account)) {
            return CancelReason.DEAD_MAN;
        }
        final boolean isDisconnected =
                order.connectionId != 0 && isDue(state.connections.get(order.account, order.connectionId));
        return isDisconnected ? CancelReason.DISCONNECT : null;
    }

    /**
     * Returns the oldest overdue order among an order and those whose end could end it, or null if there is none. These
     * are its other leg and, for an entry, its exits.
     */
    public EngineOrder firstAffecting(final EngineOrder order) {
        final EngineOrder leg = firstOfPair(order.holder());
        return leg != null || order.list == null || order.list.exit == null ? leg : firstOfPair(order.list.exit);
    }

    /** Whether an order must not trade until the overdue orders that affect it are gone. */
    public boolean affect(final EngineOrder order) {
        return mayExist() && firstAffecting(order) != null;
    }

    public boolean hasDueTimer(final Account account) {
        return state.deadlines.deadManTimers.time(account) <= state.time;
    }

    /** Whether the account's master has a due dead-man timer that covers the whole firm. */
    public boolean hasDueFirmTimer(final Account account) {
        return account.master.deadManCoversFirm && hasDueTimer(account.master);
    }

    /** Whether a connection, which may be null, has been lost for its whole grace period. */
    public boolean isDue(final WatchedConnection connection) {
        return connection != null && state.deadlines.connections.time(connection) <= state.time;
    }

    private EngineOrder firstOfPair(final EngineOrder first) {
        if (reason(first) != null) {
            return first;
        }
        return first.linked != null && reason(first.linked) != null ? first.linked : null;
    }
}
