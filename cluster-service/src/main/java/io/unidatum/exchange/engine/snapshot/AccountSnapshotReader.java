package io.unidatum.exchange.engine.snapshot;

import static io.unidatum.exchange.engine.snapshot.SnapshotReader.check;
import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.rules.RiskRules;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.RiskLimits;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.Withdrawal;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.requests.RequestWheel;
import io.unidatum.exchange.sbe.snapshot.AccountStateDecoder;
import io.unidatum.exchange.sbe.snapshot.BalanceStateDecoder;
import io.unidatum.exchange.sbe.snapshot.FirmTimerStateDecoder;
import io.unidatum.exchange.sbe.snapshot.OrderStateDecoder;
import io.unidatum.exchange.sbe.snapshot.RequestStateDecoder;
import org.agrona.DirectBuffer;

/** Restores accounts, balances, open orders and remembered requests. */
final class AccountSnapshotReader {
    private final AccountStateDecoder account = new AccountStateDecoder();
    private final BalanceStateDecoder balance = new BalanceStateDecoder();
    private final RequestStateDecoder request = new RequestStateDecoder();
    private final Outcome outcome = new Outcome();
    private final long[] held = new long[EngineLimits.MAX_ASSETS];
    private final ExchangeState state;
    private final OrderSnapshotReader orders;
    private final RiskRules rules;

    AccountSnapshotReader(final ExchangeState state) {
        this.state = state;
        orders = new OrderSnapshotReader(state);
        rules = new RiskRules(state);
    }

    /** Returns a message's minimum (schema version 0) block length, or 0 if this reader does not handle it. */
    int blockLength(final int templateId) {
        return switch (templateId) {
            case AccountStateDecoder.TEMPLATE_ID -> AccountStateDecoder.maxOrderQuantityEncodingOffset();
            case BalanceStateDecoder.TEMPLATE_ID -> BalanceStateDecoder.BLOCK_LENGTH;
            case OrderStateDecoder.TEMPLATE_ID -> OrderStateDecoder.placeEncodingOffset();
            case RequestStateDecoder.TEMPLATE_ID -> RequestStateDecoder.reserveFirmEncodingOffset();
            case FirmTimerStateDecoder.TEMPLATE_ID -> FirmTimerStateDecoder.BLOCK_LENGTH;
            default -> 0;
        };
    }

    void read(
            final int templateId,
            final DirectBuffer buffer,
            final int block,
            final int blockLength,
            final int version) {
        switch (templateId) {
            case AccountStateDecoder.TEMPLATE_ID -> {
                account.wrap(buffer, block, blockLength, version);
                readAccount();
            }
            case BalanceStateDecoder.TEMPLATE_ID -> {
                balance.wrap(buffer, block, blockLength, version);
                readBalance();
            }
            case OrderStateDecoder.TEMPLATE_ID -> orders.read(buffer, block, blockLength, version);
            case RequestStateDecoder.TEMPLATE_ID -> {
                request.wrap(buffer, block, blockLength, version);
                readRequest();
            }
            case FirmTimerStateDecoder.TEMPLATE_ID ->
                readFirmTimer(new FirmTimerStateDecoder().wrap(buffer, block, blockLength, version));
            default -> check(false, "a message has the unknown template id " + templateId);
        }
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

    private void readAccount() {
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
            readVersion1(restored);
        }
    }

    /** Finds or creates an account. A sub-account can refer to a master with a higher id that has not been read yet. */
    private int obtain(final long id) {
        final int known = state.accounts.get(id);
        return known == NO_ACCOUNT ? state.accounts.create(id) : known;
    }

    private void readVersion1(final int restored) {
        rules.set(
                restored,
                null,
                RiskLimits.of(account.maxOrderQuantity(), account.maxOrderNotional(), account.maxPosition()));

        if (account.deadManDeadline() != 0) {
            state.deadManTimers.start(restored, account.deadManTimeout(), false, account.deadManDeadline());
        }
    }

    private void readFirmTimer(final FirmTimerStateDecoder timer) {
        final int master = state.accounts.get(timer.account());
        check(master != NO_ACCOUNT, "a dead-man timer belongs to an unknown account");
        state.deadManTimers.start(
                master, state.deadManTimers.timeoutNs(master), true, state.deadManTimers.deadline(master));
    }

    private void readBalance() {
        final int owner = state.accounts.get(balance.account());
        final Asset asset = state.assets.get(balance.assetId());
        check(owner != NO_ACCOUNT && asset != null, "a balance refers to an unknown account or asset");
        state.accounts.addAvailable(owner, asset, balance.available() + balance.held());
        state.accounts.hold(owner, asset, balance.held());
        asset.addToSupply(balance.available() + balance.held());
    }

    private void readRequest() {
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
