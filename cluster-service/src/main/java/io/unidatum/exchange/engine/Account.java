package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.FeeSchedule;
import org.agrona.collections.ArrayUtil;

/** An account: what it may do, what it has, and its own event sequence. */
final class Account extends Balances implements Timed {
    static final long RATE_WINDOW_NS = 1_000_000_000L;

    private static final Account[] NO_ACCOUNTS = {};

    final long id;
    /** Dense number of it in this process; no part of the state. */
    final int slot;

    /** The master account of its firm; itself unless it is a sub-account. */
    Account master = this;

    long sequence;
    boolean blocked;
    int feeTier;

    /** Of a master account: the tier that the firm's volume has earned. */
    int earnedTier = FeeSchedule.NONE;
    /** 0: the exchange's own limit. */
    long maxOpenOrders;
    /** 0: no limit. */
    long maxOrdersPerSecond;

    long rateWindowStart;
    long rateWindowCount;
    int openOrders;

    /** Of a master account: its own open orders and those of its sub-accounts. */
    int firmOrders;

    int openWithdrawals;

    /** How many of its API keys have spending limits. */
    int limitedKeys;

    /** Its open orders by ascending id: see {@link AccountOrders}. */
    EngineOrder firstOrder;

    EngineOrder lastOrder;

    /** Wherever it has none of its own in an instrument. Null: none. */
    RiskLimits limits;

    /** In how many instruments it has limits of its own. */
    int limitedInstruments;

    /** The one that was looked up last: most accounts trade in few instruments. Null: none was. */
    AccountPosition recentPosition;

    /** Whether it or its master has limits anywhere, so that its open quantity is kept: see {@link AccountPosition}. */
    boolean limited;

    /** First of its connections: see {@link Connections}. */
    Connection firstConnection;

    /** Of its dead-man timer, ns; 0: off. */
    long deadManTimeoutNs;

    /** Whether its dead-man timer also cancels the orders of its sub-accounts. */
    boolean deadManCoversFirm;

    /** By ascending id. */
    Account[] subAccounts = NO_ACCOUNTS;

    /** Of a sub-account. */
    FixedText name = FixedText.EMPTY;

    /** Of a master account whose firm has traded lately; null otherwise. */
    FirmVolume volume;

    private int heapIndex = NOT_TIMED;

    Account(final long id, final int slot) {
        this.id = id;
        this.slot = slot;
    }

    @Override
    public long timedId() {
        return id;
    }

    @Override
    public int heapIndex() {
        return heapIndex;
    }

    @Override
    public void heapIndex(final int index) {
        heapIndex = index;
    }

    /** Reads from all over it: see {@link Lookahead}. */
    long touch() {
        return sequence + openOrders + (lastOrder == null ? 1 : 0);
    }

    boolean isSubAccount() {
        return master != this;
    }

    /** Whether it may not trade: a blocked master blocks its whole firm. */
    boolean isBlocked() {
        return blocked || master.blocked;
    }

    /** Makes a new account its sub-account. */
    void adopt(final Account subAccount) {
        subAccount.master = this;
        subAccounts = ArrayUtil.add(subAccounts, subAccount);
    }

    long nextSequence() {
        return ++sequence;
    }

    /** Whether it and its firm may have so many more open orders, or fewer if that is negative. */
    boolean mayOpen(final int more) {
        return master.firmOrders + more <= master.openOrderLimit() && openOrders + more <= openOrderLimit();
    }

    private long openOrderLimit() {
        return maxOpenOrders == 0 ? EngineLimits.MAX_OPEN_ORDERS_PER_ACCOUNT : maxOpenOrders;
    }

    /** Whether one more new or amended order is within its own rate and its firm's. Changes nothing. */
    boolean isWithinRate(final long now) {
        return (maxOrdersPerSecond == 0
                        || now - rateWindowStart >= RATE_WINDOW_NS
                        || rateWindowCount < maxOrdersPerSecond)
                && (master == this || master.isWithinRate(now));
    }

    /** Counts an accepted new or amended order. The window is a second that begins with its first order. */
    void countOrder(final long now) {
        if (now - rateWindowStart >= RATE_WINDOW_NS) {
            rateWindowStart = now;
            rateWindowCount = 0;
        }
        if (rateWindowCount < Integer.MAX_VALUE) {
            rateWindowCount++;
        }
        if (master != this) {
            master.countOrder(now);
        }
    }
}
