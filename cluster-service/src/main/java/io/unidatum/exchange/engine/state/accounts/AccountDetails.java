package io.unidatum.exchange.engine.state.accounts;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.protocol.Position;
import java.util.Arrays;
import org.agrona.collections.Int2IntHashMap;

/**
 * The parts of accounts that a plain order does not read. They refer to objects or vary in length, so they are kept
 * beside the {@link AccountRecords}, in an entry that an account gets when the first of them is set.
 */
public final class AccountDetails {
    private static final int PAGE_BITS = 12;
    private static final int PAGE_SIZE = 1 << PAGE_BITS;
    private static final int[] NO_ACCOUNTS = {};
    private static final long[] NO_IDS = {};

    /** The values for accounts that have no entry. Never changed. */
    private final Entry defaults = new Entry();

    private Entry[][] pages = new Entry[0][];

    AccountDetails() {}

    /** The sub-accounts, sorted by id. Callers must not change the array. */
    public int[] subAccounts(final int account) {
        return read(account).subAccounts;
    }

    void addSubAccount(final int master, final int subAccount) {
        final Entry entry = obtain(master);
        entry.subAccounts = Arrays.copyOf(entry.subAccounts, entry.subAccounts.length + 1);
        entry.subAccounts[entry.subAccounts.length - 1] = subAccount;
    }

    /** The name of a sub-account; empty for a master account. */
    public FixedText name(final int account) {
        return read(account).name;
    }

    public void name(final int account, final FixedText value) {
        obtain(account).name = value;
    }

    /** The firm's trading volume; null unless this is the master account of a firm that has traded recently. */
    public FirmVolume volume(final int account) {
        return read(account).volume;
    }

    public void volume(final int account, final FirmVolume value) {
        obtain(account).volume = value;
    }

    /** The default limits for instruments without specific ones; null if there are none. */
    public RiskLimits limits(final int account) {
        return read(account).limits;
    }

    public void limits(final int account, final RiskLimits value) {
        if (value != limits(account)) {
            obtain(account).limits = value;
        }
    }

    /** The number of instruments in which the account has specific limits. */
    public int limitedInstruments(final int account) {
        return read(account).limitedInstruments;
    }

    public void countLimitedInstruments(final int account, final int change) {
        obtain(account).limitedInstruments += change;
    }

    /** The head of the list that {@code AccountPositions} keeps. */
    public Position firstPosition(final int account) {
        return read(account).firstPosition;
    }

    public void firstPosition(final int account, final Position value) {
        obtain(account).firstPosition = value;
    }

    public int positionCount(final int account) {
        return read(account).positionCount;
    }

    public void countPositions(final int account, final int change) {
        obtain(account).positionCount += change;
    }

    /** The head of the list of its logical connections; see {@code Connections}. */
    public WatchedConnection firstConnection(final int account) {
        return read(account).firstConnection;
    }

    public void firstConnection(final int account, final WatchedConnection value) {
        obtain(account).firstConnection = value;
    }

    public int openWithdrawals(final int account) {
        return read(account).openWithdrawals;
    }

    public void countWithdrawals(final int account, final int change) {
        obtain(account).openWithdrawals += change;
    }

    /** The number of spending limits of all its API keys. */
    public int spendingLimitCount(final int account) {
        return read(account).spendingLimitCount;
    }

    void countSpendingLimits(final int account, final int change) {
        obtain(account).spendingLimitCount += change;
    }

    int maxOpenOrders(final int account) {
        return read(account).maxOpenOrders;
    }

    void maxOpenOrders(final int account, final int value) {
        obtain(account).maxOpenOrders = value;
    }

    /** The records of its {@link FurtherBalances} by asset slot; null if it has never had any. */
    Int2IntHashMap furtherBalances(final int account) {
        return read(account).furtherBalances;
    }

    void furtherBalances(final int account, final Int2IntHashMap value) {
        obtain(account).furtherBalances = value;
    }

    public int apiKeyCount(final int account) {
        return read(account).apiKeyCount;
    }

    /** Returns the ids of the account's API keys in a new array, in no particular order. */
    public long[] apiKeyIds(final int account) {
        return Arrays.copyOf(read(account).apiKeyIds, apiKeyCount(account));
    }

    void addApiKey(final int account, final long apiKeyId) {
        final Entry entry = obtain(account);
        if (entry.apiKeyCount == entry.apiKeyIds.length) {
            entry.apiKeyIds = Arrays.copyOf(entry.apiKeyIds, Math.max(1, 2 * entry.apiKeyCount));
        }
        entry.apiKeyIds[entry.apiKeyCount++] = apiKeyId;
    }

    /** The dead-man timer; null if it has never been set. */
    public DeadManTimer deadManTimer(final int account) {
        return read(account).deadManTimer;
    }

    public void deadManTimer(final int account, final DeadManTimer value) {
        obtain(account).deadManTimer = value;
    }

    /** Null unless a firm's back end has opened the account. */
    public BackEndAccount backEnd(final int account) {
        return read(account).backEnd;
    }

    public void backEnd(final int account, final BackEndAccount value) {
        obtain(account).backEnd = value;
    }

    private Entry read(final int account) {
        final int number = AccountRecords.number(account);
        final int page = number >>> PAGE_BITS;
        final Entry entry = page < pages.length && pages[page] != null ? pages[page][number & PAGE_SIZE - 1] : null;
        return entry == null ? defaults : entry;
    }

    private Entry obtain(final int account) {
        final Entry known = read(account);
        if (known != defaults) {
            return known;
        }
        final int number = AccountRecords.number(account);
        final int page = number >>> PAGE_BITS;
        if (page >= pages.length) {
            pages = Arrays.copyOf(pages, page + 1);
        }
        if (pages[page] == null) {
            pages[page] = new Entry[PAGE_SIZE];
        }
        final Entry entry = new Entry();
        pages[page][number & PAGE_SIZE - 1] = entry;
        return entry;
    }

    private static final class Entry {
        int[] subAccounts = NO_ACCOUNTS;
        FixedText name = FixedText.EMPTY;
        FirmVolume volume;
        RiskLimits limits;
        Position firstPosition;
        WatchedConnection firstConnection;
        DeadManTimer deadManTimer;
        BackEndAccount backEnd;
        Int2IntHashMap furtherBalances;
        long[] apiKeyIds = NO_IDS;
        int apiKeyCount;
        int limitedInstruments;
        int positionCount;
        int openWithdrawals;
        int spendingLimitCount;
        int maxOpenOrders;
    }
}
