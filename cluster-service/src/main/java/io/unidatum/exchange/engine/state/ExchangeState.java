package io.unidatum.exchange.engine.state;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.KeyedHash;
import io.unidatum.exchange.engine.base.SnapshotBarrier;
import io.unidatum.exchange.engine.journal.JournalRetention;
import io.unidatum.exchange.engine.state.accounts.AccountDetails;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.accounts.ApiKeys;
import io.unidatum.exchange.engine.state.accounts.Principals;
import io.unidatum.exchange.engine.state.assets.AssetRegistry;
import io.unidatum.exchange.engine.state.funds.DepositRegistry;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.funds.SpendingLimitRegistry;
import io.unidatum.exchange.engine.state.funds.Withdrawals;
import io.unidatum.exchange.engine.state.requests.RequestStore;
import io.unidatum.exchange.engine.state.requests.Senders;
import io.unidatum.exchange.engine.state.trading.AccountOrderLists;
import io.unidatum.exchange.engine.state.trading.AccountPositions;
import io.unidatum.exchange.engine.state.trading.Connections;
import io.unidatum.exchange.engine.state.trading.DeadManTimers;
import io.unidatum.exchange.engine.state.trading.Deadlines;
import io.unidatum.exchange.engine.state.trading.InstrumentRegistry;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OpenOrders;
import io.unidatum.exchange.engine.state.trading.OpenQuantities;
import io.unidatum.exchange.engine.state.trading.OrderExtras;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.Purges;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.ReservedAccounts;

/** The entire replicated state except the journal's counters. Shared by the handlers and the snapshot code. */
public final class ExchangeState extends VersionGates {
    public final SnapshotBarrier barrier = new SnapshotBarrier();
    public final AssetRegistry assets = new AssetRegistry();
    public final InstrumentRegistry instruments = new InstrumentRegistry();
    public final FeeSchedule fees = new FeeSchedule();
    public final Principals principals = new Principals();
    public final AccountRegistry accounts = new AccountRegistry(barrier);
    public final AccountDetails details = accounts.details;

    public final ApiKeys apiKeys = new ApiKeys(barrier, details);
    public final OrderRecords orders = new OrderRecords(instruments, accounts);
    public final OrderExtras extras = orders.extras;
    public final SpecialTermRecords terms = orders.terms;
    public final ListTerms lists = orders.lists;
    public final AccountOrderLists accountOrders = new AccountOrderLists(orders, accounts);
    public final SpendingLimitRegistry spendingLimits =
            new SpendingLimitRegistry(barrier, accounts, extras, accountOrders);
    public final OrderFunds funds = new OrderFunds(orders, accounts, spendingLimits);
    public final DepositRegistry deposits = new DepositRegistry();
    public final Withdrawals withdrawals = new Withdrawals(barrier, accounts);
    public final AccountPositions positions = new AccountPositions(orders, accounts);
    public final OpenQuantities openQuantities = new OpenQuantities(orders, accounts, positions, accountOrders);
    public final Connections connections = new Connections(orders, accounts);
    public final Senders senders = new Senders(barrier);
    public final OpenOrders openOrders;
    public final Deadlines deadlines = new Deadlines();
    public final DeadManTimers deadManTimers = new DeadManTimers(accounts, deadlines);
    public final Purges purges = new Purges(deadlines);
    public final OverdueOrders overdue = new OverdueOrders(this);
    public final JournalRetention retention = new JournalRetention();
    public final CapacityRules capacity;
    public final FixedText clusterName = new FixedText();
    public final KeyedHash hashing;
    public final RequestStore requests;

    private Runnable onProgress = () -> {};

    private boolean initialised;
    private long time;
    private long commandNumber;
    private long nextOrderId = 1;
    private long nextTradeId = 1;
    private int feeAccount;

    public ExchangeState(final int maxRememberedRequests, final long hashKey) {
        hashing = new KeyedHash(hashKey);
        openOrders = new OpenOrders(orders, accounts, hashing, accountOrders, positions, openQuantities, barrier);
        capacity = new CapacityRules(this);
        requests = new RequestStore(maxRememberedRequests, hashing, barrier);
    }

    /** Tells the host that a long command advances; see {@code ProgressCounter}. Not part of the replicated state. */
    public Runnable onProgress() {
        return onProgress;
    }

    public void onProgress(final Runnable value) {
        onProgress = value;
    }

    public boolean initialised() {
        return initialised;
    }

    public void initialised(final boolean value) {
        initialised = value;
    }

    public long time() {
        return time;
    }

    public void time(final long value) {
        time = value;
    }

    /** Incremented for each executed command and each run of scheduled actions. Not stored in snapshots. */
    public long commandNumber() {
        return commandNumber;
    }

    public long nextOrderId() {
        return nextOrderId;
    }

    public void nextOrderId(final long value) {
        nextOrderId = value;
    }

    public long nextTradeId() {
        return nextTradeId;
    }

    public void nextTradeId(final long value) {
        nextTradeId = value;
    }

    /** The account that receives every fee. It exists from the genesis on. */
    public int feeAccount() {
        if (feeAccount == NO_ACCOUNT) {
            feeAccount = accounts.get(ReservedAccounts.FEES);
        }
        return barrier.preserveAccount(feeAccount);
    }

    /** The most resting orders that an order may look at before it trades. */
    public long maxOrdersSearched() {
        return boundsBookSearches() ? ProtocolLimits.MAX_ORDERS_SEARCHED : Long.MAX_VALUE;
    }

    /** Begins a command, or a run of scheduled actions. */
    public void countCommand() {
        commandNumber++;
    }

    public long takeOrderId() {
        return nextOrderId++;
    }

    public long takeTradeId() {
        return nextTradeId++;
    }

    /** Makes sure that the next order and the next trade get at least these ids. */
    public void raiseNextIds(final long orderId, final long tradeId) {
        nextOrderId = Math.max(nextOrderId, orderId);
        nextTradeId = Math.max(nextTradeId, tradeId);
    }
}
