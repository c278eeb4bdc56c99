package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.ReservedAccounts;

/** The entire replicated state except the journal's counters. Shared by the handlers and the snapshot code. */
public final class ExchangeState {
    public final SnapshotBarrier barrier = new SnapshotBarrier();
    public final AssetRegistry assets = new AssetRegistry();
    public final InstrumentRegistry instruments = new InstrumentRegistry();
    public final FeeSchedule fees = new FeeSchedule();
    public final Principals principals = new Principals();
    public final AccountRegistry accounts = new AccountRegistry(barrier);
    public final ApiKeys apiKeys = new ApiKeys(barrier);
    public final OrderPool orderPool = new OrderPool();
    public final AccountOrders accountOrders = new AccountOrders(orderPool);
    public final Budgets budgets = new Budgets(barrier, accountOrders);
    public final DepositRegistry deposits = new DepositRegistry();
    public final Withdrawals withdrawals = new Withdrawals(barrier);
    public final AccountPositions positions = new AccountPositions();
    public final OpenQuantities openQuantities = new OpenQuantities(positions, accountOrders);
    public final Connections connections = new Connections();
    public final Senders senders = new Senders(barrier);
    public final OpenOrders openOrders;
    public final Deadlines deadlines = new Deadlines();
    public final Purges purges = new Purges(deadlines);
    public final JournalRetention retention = new JournalRetention();
    public final CapacityRules capacity = new CapacityRules(this);
    public final FixedText clusterName = new FixedText();
    public final KeyedHash hashing;
    public final RequestStore requests;

    public boolean initialised;
    public long time;
    /** Incremented for each executed command and each run of scheduled actions. Not stored in snapshots. */
    public long commandNumber;

    public long nextOrderId = 1;
    public long nextTradeId = 1;
    /** The encoding version of the next command's events. */
    public int encodingVersion = JournalFramer.FIRST_ENCODING_VERSION;

    private Account feeAccount;

    public ExchangeState(final int maxRememberedRequests, final long hashKey) {
        hashing = new KeyedHash(hashKey);
        openOrders = new OpenOrders(orderPool, hashing, accountOrders, positions, openQuantities, barrier);
        requests = new RequestStore(maxRememberedRequests, hashing, barrier);
    }

    /** Whether the commands, order types, times in force, flags and fields of schema version 1 are enabled. */
    public boolean knowsVersion2() {
        return encodingVersion >= 2;
    }

    /** Whether the commands, fields and node role of schema version 2 are enabled. */
    public boolean knowsVersion3() {
        return encodingVersion >= 3;
    }

    /** Whether command signatures and the gateway grace period are enabled. */
    public boolean knowsVersion4() {
        return encodingVersion >= 4;
    }

    /** Whether accounts for individual users and expiring API keys are enabled. */
    public boolean knowsVersion5() {
        return encodingVersion >= 5;
    }

    /** Whether the minimum order size is enforced, and outcomes include the result of an immediate trigger. */
    public boolean knowsVersion6() {
        return encodingVersion >= 6;
    }

    /** Whether spending limits, order lists and the reject-if-triggered flag are enabled. */
    public boolean knowsVersion7() {
        return encodingVersion >= EncodingVersions.LISTS_AND_LIMITS;
    }

    /** Whether firms, volume-based fees, rebates and market-maker protection are enabled. */
    public boolean knowsVersion8() {
        return encodingVersion >= EncodingVersions.FIRMS;
    }

    /** Whether persistent stop-losses and atomic cancel-and-replace are enabled. */
    public boolean knowsVersion9() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether capacity limits are enabled. */
    public boolean knowsVersion10() {
        return encodingVersion >= EncodingVersions.CAPACITY;
    }

    /** Whether commands may be numbered and sent in groups. */
    public boolean hasGroups() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** The account that receives every fee. It exists from the genesis on. */
    public Account feeAccount() {
        if (feeAccount == null) {
            feeAccount = accounts.get(ReservedAccounts.FEES);
        }
        return barrier.preserve(feeAccount);
    }
}
