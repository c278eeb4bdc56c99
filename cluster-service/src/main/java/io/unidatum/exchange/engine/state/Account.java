package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.FixedText;
import java.util.Arrays;
import org.agrona.collections.ArrayUtil;
import org.agrona.collections.MutableLong;

/** An account, with its status, limits, balances, open orders and event sequence. */
public final class Account extends TradingAccount implements Timed {
    static final long RATE_WINDOW_NS = 1_000_000_000L;

    private static final Account[] NO_ACCOUNTS = {};
    private static final long[] NO_IDS = {};

    /** A dense index that is local to this process and not part of the replicated state. */
    public final int slot;

    public int openWithdrawals;
    int positionCount;
    public int apiKeyCount;

    /** The ids of its API keys, in no particular order. Only the first {@link #apiKeyCount} are valid. */
    public long[] apiKeyIds = NO_IDS;

    /** The default limits for instruments without specific ones; null if there are none. */
    public RiskLimits limits;

    /** The number of instruments in which this account has specific limits. */
    public int limitedInstruments;

    /** The head of the unordered list of all its positions. */
    public AccountPosition firstPosition;

    /** The dead-man timeout in ns; 0 means off. */
    public long deadManTimeoutNs;

    /** Whether its dead-man timer also cancels the orders of its sub-accounts. */
    public boolean deadManCoversFirm;

    /** The sub-accounts, sorted by id. */
    public Account[] subAccounts = NO_ACCOUNTS;

    /** The name of a sub-account; empty for a master account. */
    public FixedText name = FixedText.EMPTY;

    /** The firm's trading volume; null unless this is the master account of a firm that has traded recently. */
    public FirmVolume volume;

    private int heapIndex = NOT_TIMED;

    Account(final long id, final int slot, final MutableLong exchangeBalanceCount) {
        super(id, exchangeBalanceCount);
        master = this;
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

    public boolean isSubAccount() {
        return master != this;
    }

    /** Whether trading is blocked. Blocking a master account blocks its whole firm. */
    public boolean isBlocked() {
        return blocked || master.blocked;
    }

    /** Attaches a new account as a sub-account of this one. */
    public void adopt(final Account subAccount) {
        subAccount.master = this;
        subAccounts = ArrayUtil.add(subAccounts, subAccount);
    }

    void addApiKey(final long apiKeyId) {
        if (apiKeyCount == apiKeyIds.length) {
            apiKeyIds = Arrays.copyOf(apiKeyIds, Math.max(1, 2 * apiKeyCount));
        }
        apiKeyIds[apiKeyCount++] = apiKeyId;
    }

    public long nextSequence() {
        return ++sequence;
    }

    /**
     * Whether the account and its firm stay within their open-order limits after this change, which may be negative.
     */
    boolean mayOpen(final int more) {
        return master.firmOrders + more <= master.openOrderLimit() && openOrders + more <= openOrderLimit();
    }

    private long openOrderLimit() {
        return maxOpenOrders == 0 ? EngineLimits.MAX_OPEN_ORDERS_PER_ACCOUNT : maxOpenOrders;
    }

    /**
     * Whether one more new or amended order is within the account's and the firm's rate limits. Has no side effects.
     */
    public boolean isWithinRate(final long now) {
        return (maxOrdersPerSecond == 0
                        || now - rateWindowStart >= RATE_WINDOW_NS
                        || rateWindowCount < maxOrdersPerSecond)
                && (master == this || master.isWithinRate(now));
    }

    /** Counts an accepted new or amended order. Each one-second window begins with its first order. */
    public void countOrder(final long now) {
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
