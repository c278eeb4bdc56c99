package io.unidatum.exchange.engine.state;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.accounts.WatchedConnection;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.sbe.common.CancelReason;

/**
 * Recognises overdue orders: those that are still open although their expiry time, dead-man timer or connection's grace
 * period has passed. They exist only when more orders are due than one step can remove. They never trade. Whether an
 * order is overdue follows from the deadlines and the time, so neither the order nor a snapshot records it.
 */
public final class OverdueOrders {
    private int searchLimit = EngineLimits.OVERDUE_SEARCH_LIMIT;
    private final ExchangeState state;
    private final OrderRecords orders;
    private final OrderExtras extras;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final AccountRegistry accounts;
    private boolean hasBacklog;

    OverdueOrders(final ExchangeState state) {
        this.state = state;
        this.orders = state.orders;
        this.extras = state.extras;
        this.terms = state.terms;
        this.lists = state.lists;
        this.accounts = state.accounts;
    }

    /** The most open orders that are searched for overdue ones before each command of their account. */
    public int searchLimit() {
        return searchLimit;
    }

    public void searchLimit(final int value) {
        searchLimit = value;
    }

    /** Notes whether anything is due. Call this whenever the time has advanced, before the due actions run. */
    public void refresh() {
        hasBacklog = state.deadlines.next() <= state.time() || !state.purges.isEmpty();
    }

    /** Whether any order may be overdue. While none is, this check is the only cost that trading bears. */
    public boolean mayExist() {
        return hasBacklog && state.tradesAroundOverdueOrders();
    }

    /** Returns the reason for which an order is overdue, or null if it is not. */
    public CancelReason reason(final int order) {
        if (terms.expireTime(order) != 0 && terms.expireTime(order) <= state.time()) {
            return CancelReason.EXPIRED;
        }
        if (hasDueTimer(orders.account(order)) || hasDueFirmTimer(orders.account(order))) {
            return CancelReason.DEAD_MAN;
        }
        final boolean isDisconnected = extras.connectionId(order) != 0
                && isDue(state.connections.get(orders.account(order), extras.connectionId(order)));
        return isDisconnected ? CancelReason.DISCONNECT : null;
    }

    /**
     * Returns the oldest overdue order among an order, its other leg and, for an entry, its exits. Cancelling any of
     * these could end the order. Returns NO_ORDER if none is overdue.
     */
    public int firstAffecting(final int order) {
        final int leg = firstOfPair(terms.holder(order));
        return leg != NO_ORDER || lists.openExit(order) == NO_ORDER ? leg : firstOfPair(lists.exit(order));
    }

    /** Whether an order must not trade until the overdue orders that affect it are gone. */
    public boolean affect(final int order) {
        return mayExist() && firstAffecting(order) != NO_ORDER;
    }

    public boolean hasDueTimer(final int account) {
        return state.deadManTimers.deadline(account) <= state.time();
    }

    /** Whether the account's master has a due dead-man timer that covers the whole firm. */
    public boolean hasDueFirmTimer(final int account) {
        return state.deadManTimers.coversFirm(accounts.master(account)) && hasDueTimer(accounts.master(account));
    }

    /** Whether a connection, which may be null, has been lost for its whole grace period. */
    public boolean isDue(final WatchedConnection connection) {
        return connection != null && state.deadlines.connections.time(connection) <= state.time();
    }

    private int firstOfPair(final int first) {
        if (reason(first) != null) {
            return first;
        }
        return terms.linked(first) != NO_ORDER && reason(terms.linked(first)) != null ? terms.linked(first) : NO_ORDER;
    }
}
