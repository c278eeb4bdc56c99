package io.unidatum.exchange.engine.state.accounts;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.RecordTable;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.sbe.common.AccountStatus;

/**
 * The accounts, as records of two cache lines: what every order reads, and the first four balances. What is needed
 * less often is in {@link AccountDetails}. Accounts are never removed; {@link AccountRegistry} finds them by id.
 *
 * <pre>
 * word  bits 0 to 31                   bits 32 to 63
 *      +------------------------------+------------------------------+
 *   0  | id                                                          |
 *   1  | sequence of its last event                                  |
 *   2  | start of the rate window                                    |
 *   3  | orders in the rate window    | rate limit                   |
 *   4  | open orders                  | open orders of the firm      |
 *   5  | first open order             | last open order              |
 *   6  | master account               | tier | earned | count | bits |
 *   7  | asset 0      | asset 1       | asset 2      | asset 3       |
 *      +------------------------------+------------------------------+
 *   8  | available of asset 0                                        |
 *   9  | held of asset 0                                             |
 *      :                                                             :
 *  15  | held of asset 3                                             |
 *      +------------------------------+------------------------------+
 * </pre>
 *
 * <p>The count is that of its balances that are not zero. An asset is stored as its slot plus one. The two words of a
 * balance are called a cell, which {@link AccountBalances} addresses by the index of its first word.
 */
public abstract class AccountRecords extends RecordTable {
    public static final int NO_ACCOUNT = NONE;

    /** The cell of an asset that an account does not hold. It belongs to NO_ACCOUNT, and always reads zero. */
    static final int NO_CELL = 0;

    static final int CELLS = 4;

    private static final int ID = 0;
    private static final int SEQUENCE = 1;
    private static final int RATE_WINDOW_START = 2;
    private static final int RATE = 3;
    private static final int OPEN_ORDERS = 4;
    private static final int ORDER_LIST = 5;
    private static final int STATE = 6;
    private static final int ASSETS = 7;
    private static final int FIRST_CELL = 8;
    private static final int WORDS = 16;

    private static final int AVAILABLE = 0;
    private static final int HELD = 1;
    private static final int CELL_WORDS = 2;

    // The upper half of the word STATE.
    private static final int FEE_TIER_SHIFT = 0;
    private static final int EARNED_TIER_SHIFT = 8;
    private static final int BALANCE_COUNT_SHIFT = 16;
    private static final int BALANCE_COUNT_MASK = 0x7ff;
    private static final int BLOCKED = 1 << 27;
    private static final int LIMITED = 1 << 28;
    private static final int HAS_SPENDING_LIMITS = 1 << 29;
    private static final int HAS_OPEN_ORDER_LIMIT = 1 << 30;

    /** Set only together with BLOCKED, so that no check needs to read it. */
    private static final int CLOSED = 1 << 31;

    private static final long ONE_PER_ASSET = 0x0001_0001_0001_0001L;
    private static final long HIGH_BIT_PER_ASSET = ONE_PER_ASSET << Short.SIZE - 1;
    private static final long RATE_WINDOW_NS = 1_000_000_000L;

    public final AccountDetails details = new AccountDetails();

    AccountRecords() {
        super(WORDS);
    }

    /** A dense number for an account, by which other tables can be indexed. It is local to this process. */
    public static int number(final int account) {
        return account >>> Integer.numberOfTrailingZeros(WORDS);
    }

    /** Creates the record of a master account. */
    final int createRecord(final long id) {
        final int account = allocateCleared(WORDS);
        set(account, ID, id);
        setLow(account, STATE, account);
        earnedTier(account, FeeSchedule.NONE);
        return account;
    }

    public long id(final int account) {
        return get(account, ID);
    }

    public long sequence(final int account) {
        return get(account, SEQUENCE);
    }

    public void sequence(final int account, final long value) {
        set(account, SEQUENCE, value);
    }

    public long nextSequence(final int account) {
        final long next = sequence(account) + 1;
        sequence(account, next);
        return next;
    }

    /** The master account of its firm; itself unless it is a sub-account. */
    public int master(final int account) {
        return getLow(account, STATE);
    }

    public boolean isSubAccount(final int account) {
        return master(account) != account;
    }

    /** Attaches a new account as a sub-account. */
    public void adopt(final int master, final int subAccount) {
        setLow(subAccount, STATE, master);
        details.addSubAccount(master, subAccount);
    }

    /** Whether trading is blocked, as it also is for a closed account. A master account blocks its whole firm. */
    public boolean isBlocked(final int account) {
        return isBlockedItself(account) || isSubAccount(account) && isBlockedItself(master(account));
    }

    public boolean isBlockedItself(final int account) {
        return is(account, BLOCKED);
    }

    /** The account's own status, regardless of its master's. */
    public AccountStatus status(final int account) {
        if (is(account, CLOSED)) {
            return AccountStatus.CLOSED;
        }
        return is(account, BLOCKED) ? AccountStatus.BLOCKED : AccountStatus.ACTIVE;
    }

    public void status(final int account, final AccountStatus status) {
        mark(account, BLOCKED, status == AccountStatus.BLOCKED || status == AccountStatus.CLOSED);
        mark(account, CLOSED, status == AccountStatus.CLOSED);
    }

    public boolean isClosed(final int account) {
        return is(account, CLOSED);
    }

    /** Whether the account or its master has any risk limits, so that open quantities must be tracked. */
    public boolean isLimited(final int account) {
        return is(account, LIMITED);
    }

    public void limited(final int account, final boolean value) {
        mark(account, LIMITED, value);
    }

    /** Whether any of the account's API keys has a spending limit. */
    public boolean hasSpendingLimits(final int account) {
        return is(account, HAS_SPENDING_LIMITS);
    }

    public void countSpendingLimits(final int account, final int change) {
        details.countSpendingLimits(account, change);
        mark(account, HAS_SPENDING_LIMITS, details.spendingLimitCount(account) != 0);
    }

    public int feeTier(final int account) {
        return getByte(account, FEE_TIER_SHIFT);
    }

    public void feeTier(final int account, final int tier) {
        setByte(account, FEE_TIER_SHIFT, tier);
    }

    /** The fee tier earned by the firm's volume. Set only on master accounts. */
    public int earnedTier(final int account) {
        return getByte(account, EARNED_TIER_SHIFT);
    }

    public void earnedTier(final int account, final int tier) {
        setByte(account, EARNED_TIER_SHIFT, tier);
    }

    /** The maximum number of open orders; 0 means the exchange's default. */
    public int maxOpenOrders(final int account) {
        return is(account, HAS_OPEN_ORDER_LIMIT) ? details.maxOpenOrders(account) : 0;
    }

    public void maxOpenOrders(final int account, final int limit) {
        mark(account, HAS_OPEN_ORDER_LIMIT, limit != 0);
        if (limit != 0) {
            details.maxOpenOrders(account, limit);
        }
    }

    public int openOrders(final int account) {
        return getLow(account, OPEN_ORDERS);
    }

    /** The number of open orders of a master account and its sub-accounts. */
    public int openOrdersOfFirm(final int master) {
        return getHigh(master, OPEN_ORDERS);
    }

    /** Changes the number of open orders of an account and of its firm. */
    public void countOpenOrders(final int account, final int change) {
        // Neither count can become negative, so no addition carries into the other half.
        if (isSubAccount(account)) {
            add(account, OPEN_ORDERS, change);
            add(master(account), OPEN_ORDERS, (long) change << Integer.SIZE);
        } else {
            add(account, OPEN_ORDERS, change * halves(1, 1));
        }
    }

    /** Whether the account and its firm stay within their open-order limits after a change, which may be negative. */
    public boolean mayOpen(final int account, final int more) {
        final int master = master(account);
        return getHigh(master, OPEN_ORDERS) + more <= openOrderLimit(master)
                && (master == account || openOrders(account) + more <= openOrderLimit(account));
    }

    /** The ends of its list in {@code AccountOrderLists}. */
    public int firstOrder(final int account) {
        return getLow(account, ORDER_LIST);
    }

    public void firstOrder(final int account, final int value) {
        setLow(account, ORDER_LIST, value);
    }

    public int lastOrder(final int account) {
        return getHigh(account, ORDER_LIST);
    }

    public void lastOrder(final int account, final int value) {
        setHigh(account, ORDER_LIST, value);
    }

    /** The order rate limit; 0 means no limit. */
    public int maxOrdersPerSecond(final int account) {
        return getHigh(account, RATE);
    }

    public void maxOrdersPerSecond(final int account, final int value) {
        setHigh(account, RATE, value);
    }

    public long rateWindowStart(final int account) {
        return get(account, RATE_WINDOW_START);
    }

    public int rateWindowCount(final int account) {
        return getLow(account, RATE);
    }

    public void rateWindow(final int account, final long start, final int count) {
        set(account, RATE_WINDOW_START, start);
        setLow(account, RATE, count);
    }

    /** Whether one more new or amended order is within the account's and the firm's rate limits. Changes nothing. */
    public boolean isWithinRate(final int account, final long now) {
        return isWithinOwnRate(account, now) && (!isSubAccount(account) || isWithinOwnRate(master(account), now));
    }

    /** Counts an accepted new or amended order. Each one-second window begins with its first order. */
    public void countOrder(final int account, final long now) {
        countInOwnWindow(account, now);
        if (isSubAccount(account)) {
            countInOwnWindow(master(account), now);
        }
    }

    /** Prefetches both lines of an account, which may be NO_ACCOUNT. */
    public long touch(final int account) {
        return getUnchecked(account, ID) + getUnchecked(account, FIRST_CELL);
    }

    /** The newest open order of an account, which may be NO_ACCOUNT. */
    public int likelyLastOrder(final int account) {
        return (int) (getUnchecked(account, ORDER_LIST) >>> Integer.SIZE);
    }

    /** The number of assets in which the balance is not zero. */
    public final int balanceCount(final int account) {
        return getHigh(account, STATE) >>> BALANCE_COUNT_SHIFT & BALANCE_COUNT_MASK;
    }

    final void countBalances(final int account, final int change) {
        setHigh(account, STATE, getHigh(account, STATE) + (change << BALANCE_COUNT_SHIFT));
    }

    /** Compares all four assets at once. Returns a mask for {@link #firstCell}, or 0 if no cell has this one. */
    final long cellsOf(final int account, final int assetSlot) {
        final long difference = get(account, ASSETS) ^ (assetSlot + 1L) * ONE_PER_ASSET;
        return difference - ONE_PER_ASSET & ~difference & HIGH_BIT_PER_ASSET;
    }

    final int firstCell(final int account, final long mask) {
        return cellAt(account, Long.numberOfTrailingZeros(mask) >>> 4);
    }

    final int cellAt(final int account, final int index) {
        return account + FIRST_CELL + index * CELL_WORDS;
    }

    /** The slot of the asset to which one of the four cells belongs; -1 if it has never been used. */
    final int assetSlotAt(final int account, final int index) {
        return (char) (get(account, ASSETS) >>> index * Short.SIZE) - 1;
    }

    /** Gives one of the four cells, which must be zero, to another asset. */
    final void assetSlotAt(final int account, final int index, final int assetSlot) {
        add(account, ASSETS, (long) (assetSlot - assetSlotAt(account, index)) << index * Short.SIZE);
    }

    final long availableIn(final int cell) {
        return getUnchecked(cell, AVAILABLE);
    }

    final long heldIn(final int cell) {
        return getUnchecked(cell, HELD);
    }

    final void setCell(final int cell, final long available, final long held) {
        setUnchecked(cell, AVAILABLE, available);
        setUnchecked(cell, HELD, held);
    }

    private boolean isWithinOwnRate(final int account, final long now) {
        return maxOrdersPerSecond(account) == 0
                || now - rateWindowStart(account) >= RATE_WINDOW_NS
                || rateWindowCount(account) < maxOrdersPerSecond(account);
    }

    private void countInOwnWindow(final int account, final long now) {
        if (now - rateWindowStart(account) >= RATE_WINDOW_NS) {
            rateWindow(account, now, 1);
        } else if (rateWindowCount(account) < Integer.MAX_VALUE) {
            setLow(account, RATE, rateWindowCount(account) + 1);
        }
    }

    private int openOrderLimit(final int account) {
        final int own = maxOpenOrders(account);
        return own == 0 ? EngineLimits.MAX_OPEN_ORDERS_PER_ACCOUNT : own;
    }

    private void add(final int account, final int word, final long change) {
        set(account, word, get(account, word) + change);
    }

    private int getByte(final int account, final int shift) {
        return getHigh(account, STATE) >>> shift & 0xff;
    }

    private void setByte(final int account, final int shift, final int value) {
        setHigh(account, STATE, getHigh(account, STATE) & ~(0xff << shift) | (value & 0xff) << shift);
    }

    private boolean is(final int account, final int bit) {
        return (getHigh(account, STATE) & bit) != 0;
    }

    private void mark(final int account, final int bit, final boolean value) {
        setHigh(account, STATE, value ? getHigh(account, STATE) | bit : getHigh(account, STATE) & ~bit);
    }
}
