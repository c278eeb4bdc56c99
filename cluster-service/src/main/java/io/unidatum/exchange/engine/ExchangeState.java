package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.EncodingVersions;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.ReservedAccounts;

/** Everything that is state, apart from the journal's counters. Handlers and snapshots share it. */
final class ExchangeState {
    final AssetRegistry assets = new AssetRegistry();
    final InstrumentRegistry instruments = new InstrumentRegistry();
    final FeeSchedule fees = new FeeSchedule();
    final Principals principals = new Principals();
    final AccountRegistry accounts = new AccountRegistry();
    final ApiKeys apiKeys = new ApiKeys();
    final Budgets budgets = new Budgets();
    final DepositRegistry deposits = new DepositRegistry();
    final Withdrawals withdrawals = new Withdrawals();
    final AccountPositions positions = new AccountPositions();
    final OpenQuantities openQuantities = new OpenQuantities(positions);
    final Connections connections = new Connections();
    final OrderPool orderPool = new OrderPool();
    final OpenOrders openOrders;
    final Deadlines deadlines = new Deadlines();
    final JournalRetention retention = new JournalRetention();
    final FixedText clusterName = new FixedText();
    final KeyedHash hashing;
    final RequestStore requests;

    boolean initialised;
    long time;
    /** Counts what is carried out, and what is done by itself at one time; no part of a snapshot. */
    long commandNumber;

    long nextOrderId = 1;
    long nextTradeId = 1;
    /** In which the next command's events are written. */
    int encodingVersion = JournalFramer.FIRST_ENCODING_VERSION;

    private Account feeAccount;

    ExchangeState(final int maxRememberedRequests, final long hashKey) {
        hashing = new KeyedHash(hashKey);
        openOrders = new OpenOrders(orderPool, hashing, positions, openQuantities);
        requests = new RequestStore(maxRememberedRequests, hashing);
    }

    /** Whether what schema version 1 added is switched on: commands, order types, times in force, flags and fields. */
    boolean knowsVersion2() {
        return encodingVersion >= 2;
    }

    /** Whether what schema version 2 added is switched on: commands, fields, the role of nodes. */
    boolean knowsVersion3() {
        return encodingVersion >= 3;
    }

    /** Whether what encoding version 4 brought is switched on: proofs, and a grace period for gateways. */
    boolean knowsVersion4() {
        return encodingVersion >= 4;
    }

    /** Whether what encoding version 5 brought is switched on: people's accounts, and keys that expire. */
    boolean knowsVersion5() {
        return encodingVersion >= 5;
    }

    /** Whether what encoding version 6 brought is switched on: the smallest order, and what a triggered one came to. */
    boolean knowsVersion6() {
        return encodingVersion >= 6;
    }

    /** Whether what encoding version 7 brought is switched on: spending limits, order lists, stops that refuse. */
    boolean knowsVersion7() {
        return encodingVersion >= EncodingVersions.LISTS_AND_LIMITS;
    }

    /** Whether what encoding version 8 brought is switched on: firms, fees by volume, rebates, maker protection. */
    boolean knowsVersion8() {
        return encodingVersion >= EncodingVersions.FIRMS;
    }

    /** Whether what encoding version 9 brought is switched on: lasting stop-losses, atomic cancel-and-replace. */
    boolean knowsVersion9() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** The account that receives every fee. It exists from the genesis on. */
    Account feeAccount() {
        if (feeAccount == null) {
            feeAccount = accounts.get(ReservedAccounts.FEES);
        }
        return feeAccount;
    }
}
