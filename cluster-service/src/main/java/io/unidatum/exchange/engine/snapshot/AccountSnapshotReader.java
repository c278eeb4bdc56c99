package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.snapshot.SnapshotReader.check;
import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.rules.RiskRules;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.BackEndAccount;
import io.unidatum.exchange.engine.state.accounts.RiskLimits;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.Withdrawal;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.requests.RequestWheel;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.snapshot.AccountStateDecoder;
import io.unidatum.exchange.sbe.snapshot.BackEndAccountStateDecoder;
import io.unidatum.exchange.sbe.snapshot.BalanceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmTimerStateDecoder;
import io.unidatum.exchange.sbe.snapshot.RequestStateDecoder;

/** Restores accounts, balances and remembered requests, and checks them against the open orders. */
final class AccountSnapshotReader {
    private final Outcome outcome = new Outcome();
    private final long[] held = new long[EngineLimits.MAX_ASSETS];
    private final ExchangeState state;
    private final OrderSnapshotReader orders;
    private final RiskRules rules;

    AccountSnapshotReader(final ExchangeState state, final OrderSnapshotReader orders) {
        this.state = state;
        this.orders = orders;
        rules = new RiskRules(state);
    }

    /** Sorts each account's orders, and checks that held balances equal the holds of open orders and withdrawals. */
    void finish() {
        for (final int each : state.accounts.sorted()) {
            state.accountOrders.sort(each);
            // Recount now that the OCO legs are linked, because a pair counts only once.
            state.openQuantities.recountAll(each);
            state.accounts.forEachBalance(each, (owner, slot, available, amount) -> held[slot] += amount);
        }
        for (final Withdrawal each : state.withdrawals.sorted()) {
            held[each.asset().slot] -= each.hold();
        }
        check(orders.areLegsLinked(), "a leg of an OCO is missing");
        for (final Asset asset : state.assets.sorted()) {
            check(held[asset.slot] == orders.held(asset), "holds and orders differ in asset " + asset.id);
        }
    }

    void readAccount(final AccountStateDecoder account) {
        final int restored = obtain(account.account());
        if (account.actingVersion() >= AccountStateDecoder.masterAccountSinceVersion()
                && account.masterAccount() != 0) {
            state.accounts.adopt(obtain(account.masterAccount()), restored);
            state.details.name(
                    restored,
                    new FixedText()
                            .read(account.buffer(), account.offset() + AccountStateDecoder.nameEncodingOffset()));
        }
        state.accounts.sequence(restored, account.accountSequence());
        state.accounts.status(restored, account.status());
        state.accounts.feeTier(restored, account.feeTier());
        state.accounts.maxOpenOrders(restored, (int) account.maxOpenOrders());
        state.accounts.maxOrdersPerSecond(restored, (int) account.maxOrdersPerSecond());
        state.accounts.rateWindow(restored, account.rateWindowStart(), (int) account.rateWindowCount());
        if (account.actingVersion() > 0) {
            readVersion1(account, restored);
        }
    }

    /** Finds or creates an account. A sub-account can refer to a master with a higher id that has not been read yet. */
    private int obtain(final long id) {
        final int known = state.accounts.get(id);
        return known == NO_ACCOUNT ? state.accounts.create(id) : known;
    }

    private void readVersion1(final AccountStateDecoder account, final int restored) {
        rules.set(
                restored,
                null,
                RiskLimits.of(account.maxOrderQuantity(), account.maxOrderNotional(), account.maxPosition()));

        if (account.deadManDeadline() != 0) {
            state.deadManTimers.start(restored, account.deadManTimeout(), false, account.deadManDeadline());
        }
    }

    void readBackEnd(final BackEndAccountStateDecoder backEnd) {
        final int account = state.accounts.get(backEnd.account());
        check(account != NO_ACCOUNT, "an account of the back end is unknown");
        state.details.backEnd(account, new BackEndAccount(backEnd.blockId(), backEnd.onlyBlock() == BooleanType.TRUE));
    }

    void readFirmTimer(final FirmTimerStateDecoder timer) {
        final int master = state.accounts.get(timer.account());
        check(master != NO_ACCOUNT, "a dead-man timer belongs to an unknown account");
        state.deadManTimers.start(
                master, state.deadManTimers.timeoutNs(master), true, state.deadManTimers.deadline(master));
    }

    void readBalance(final BalanceStateDecoder balance) {
        final int owner = state.accounts.get(balance.account());
        final Asset asset = state.assets.get(balance.assetId());
        check(owner != NO_ACCOUNT && asset != null, "a balance refers to an unknown account or asset");
        state.accounts.addAvailable(owner, asset, balance.available() + balance.held());
        state.accounts.hold(owner, asset, balance.held());
        asset.addToSupply(balance.available() + balance.held());
    }

    void readRequest(final RequestStateDecoder request) {
        // Version 1 kept requests until the end of the second. Skip those that have already expired.
        if (RequestWheel.tick(request.validUntil()) < RequestWheel.tick(state.time())) {
            return;
        }
        outcome.reset(request.time());
        outcome.codes(request.rejectReason(), request.orderStatus(), request.cancelReason());
        outcome.orderId(request.orderId());
        outcome.leavesQuantity(request.leavesQuantity());
        outcome.fills(request.filledQuantity(), request.filledNotional(), request.fee());
        outcome.firstSequence(request.firstSequence());
        outcome.lastSequence(request.lastSequence());
        final int record = state.requests.remember(
                request.requestIdHigh(),
                request.requestIdLow(),
                request.contentHash(),
                request.validUntil(),
                request.account(),
                request.commandTemplateId(),
                outcome);
        if (state.hasRequestReserve() && request.reserveFirm() != 0) {
            state.requests.chargeToReserve(record, request.reserveFirm());
        }
    }
}
