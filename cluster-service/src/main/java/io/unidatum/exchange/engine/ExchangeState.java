package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.ReservedAccounts;

/** The entire replicated state except the journal's counters. Shared by the handlers and the snapshot code. */
final class ExchangeState {
    final SnapshotBarrier barrier = new SnapshotBarrier();
    final AssetRegistry assets = new AssetRegistry();
    final InstrumentRegistry instruments = new InstrumentRegistry();
    final FeeSchedule fees = new FeeSchedule();
    final Principals principals = new Principals();
    final AccountRegistry accounts = new AccountRegistry(barrier);
    final ApiKeys apiKeys = new ApiKeys(barrier);
    final OrderPool orderPool = new OrderPool();
    final AccountOrders accountOrders = new AccountOrders(orderPool);
    final Budgets budgets = new Budgets(barrier, accountOrders);
    final DepositRegistry deposits = new DepositRegistry();
    final Withdrawals withdrawals = new Withdrawals(barrier);
    final AccountPositions positions = new AccountPositions();
    final OpenQuantities openQuantities = new OpenQuantities(positions, accountOrders);
    final Connections connections = new Connections();
    final Senders senders = new Senders(barrier);
    final OpenOrders openOrders;
    final Deadlines deadlines = new Deadlines();
    final Purges purges = new Purges(deadlines);
    final JournalRetention retention = new JournalRetention();
    final CapacityRules capacity = new CapacityRules(this);
    final FixedText clusterName = new FixedText();
    final KeyedHash hashing;
    final RequestStore requests;

    boolean initialised;
    long time;
    /** Incremented for each executed command and each run of scheduled actions. Not stored in snapshots. */
    long commandNumber;

    long nextOrderId = 1;
    long nextTradeId = 1;
    /** The encoding version of the next command's events. */
    int encodingVersion = JournalFramer.FIRST_ENCODING_VERSION;

    private Account feeAccount;

    ExchangeState(final int maxRememberedRequests, final long hashKey) {
        hashing = new KeyedHash(hashKey);
        openOrders = new OpenOrders(orderPool, hashing, accountOrders, positions, openQuantities, barrier);
        requests = new RequestStore(maxRememberedRequests, hashing, barrier);
    }

    /** Whether the commands, order types, times in force, flags and fields of schema version 1 are enabled. */
    boolean knowsVersion2() {
        return encodingVersion >= 2;
    }

    /** Whether the commands, fields and node role of schema version 2 are enabled. */
    boolean knowsVersion3() {
        return encodingVersion >= 3;
    }

    /** Whether command signatures and the gateway grace period are enabled. */
    boolean knowsVersion4() {
        return encodingVersion >= 4;
    }

    /** Whether accounts for individual users and expiring API keys are enabled. */
    boolean knowsVersion5() {
        return encodingVersion >= 5;
    }

    /** Whether the minimum order size is enforced, and outcomes include the result of an immediate trigger. */
    boolean knowsVersion6() {
        return encodingVersion >= 6;
    }

    /** Whether spending limits, order lists and the reject-if-triggered flag are enabled. */
    boolean knowsVersion7() {
        return encodingVersion >= EncodingVersions.LISTS_AND_LIMITS;
    }

    /** Whether firms, volume-based fees, rebates and market-maker protection are enabled. */
    boolean knowsVersion8() {
        return encodingVersion >= EncodingVersions.FIRMS;
    }

    /** Whether persistent stop-losses and atomic cancel-and-replace are enabled. */
    boolean knowsVersion9() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether capacity limits are enabled. */
    boolean knowsVersion10() {
        return encodingVersion >= EncodingVersions.CAPACITY;
    }

    /** Whether commands may be numbered and sent in groups. */
    boolean hasGroups() {
        return encodingVersion >= EncodingVersions.GROUPS;
    }

    /** The account that receives every fee. It exists from the genesis on. */
    Account feeAccount() {
        if (feeAccount == null) {
            feeAccount = accounts.get(ReservedAccounts.FEES);
        }
        return barrier.preserve(feeAccount);
    }
}
