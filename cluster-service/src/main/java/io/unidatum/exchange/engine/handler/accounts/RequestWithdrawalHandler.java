package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.Ascii;
import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.Utf8Field;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.WithdrawalEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.funds.Withdrawal;
import io.unidatum.exchange.engine.state.funds.WithdrawalDays;
import io.unidatum.exchange.engine.state.funds.WithdrawalRules;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.RequestWithdrawalDecoder;

/** Handles RequestWithdrawal, which holds the amount and the fee until EndWithdrawal completes or fails it. */
public final class RequestWithdrawalHandler implements CommandHandler {
    private final RequestWithdrawalDecoder decoder = new RequestWithdrawalDecoder();
    private final ExchangeState state;
    private final WithdrawalEvents events;

    public RequestWithdrawalHandler(final ExchangeState state, final WithdrawalEvents events) {
        this.state = state;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final long amount = decoder.amount();
        if (amount <= 0 || decoder.maxFee() < 0) {
            return RejectReason.INVALID_AMOUNT;
        }
        final int addressOffset = decoder.offset() + RequestWithdrawalDecoder.addressEncodingOffset();
        if (!Ascii.isAddress(decoder.buffer(), addressOffset, RequestWithdrawalDecoder.addressLength())) {
            return RejectReason.INVALID_ADDRESS;
        }
        final boolean isLong = state.hasPaymentDetails()
                && command.hasFieldsOf(
                        RequestWithdrawalDecoder.beneficiarySinceVersion(), RequestWithdrawalDecoder.BLOCK_LENGTH);
        final String beneficiary = isLong
                ? Utf8Field.read(
                        command.buffer(),
                        decoder.offset() + RequestWithdrawalDecoder.beneficiaryEncodingOffset(),
                        RequestWithdrawalDecoder.beneficiaryLength())
                : "";
        if (beneficiary == null) {
            return RejectReason.INVALID_NAME;
        }
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        if (state.accounts.isSubAccount(account)) {
            return RejectReason.MASTER_ACCOUNT_ONLY;
        }
        final Asset asset = state.assets.get(decoder.assetId());
        if (asset == null) {
            return RejectReason.UNKNOWN_ASSET;
        }
        if (state.retention.isOrderEntrySuspended()) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        if (state.accounts.isBlockedItself(account)) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        final WithdrawalRules rules = state.withdrawals.rules(asset);
        final RejectReason reason = check(account, asset, amount, rules, command.now());
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final KeySpendingLimit spendingLimit = state.spendingLimits.of(account, command.actor(), asset);
        if (!KeySpendingLimit.covers(spendingLimit, amount + rules.fee(), command.now())) {
            return RejectReason.SPENDING_LIMIT;
        }
        if (spendingLimit != null) {
            spendingLimit.spend(amount + rules.fee(), command.now());
        }
        final Withdrawal withdrawal = new Withdrawal(
                state.withdrawals.takeId(),
                account,
                asset,
                amount,
                rules.fee(),
                command.now(),
                new FixedText().read(decoder.buffer(), addressOffset),
                beneficiary);
        state.withdrawals.add(withdrawal);
        final WithdrawalDays days = state.withdrawals.days;
        days.set(
                state.accounts.id(account),
                asset.id,
                days.amount(account, asset, command.now()) + amount,
                command.now());
        state.accounts.hold(account, asset, withdrawal.hold());
        outcome.orderId(withdrawal.id());
        events.requested(withdrawal, decoder.maxFee());
        return RejectReason.NONE;
    }

    private RejectReason check(
            final int account, final Asset asset, final long amount, final WithdrawalRules rules, final long now) {
        if (!rules.enabled()) {
            return RejectReason.WITHDRAWALS_DISABLED;
        }
        if (!asset.description().canExpress(amount)) {
            return RejectReason.TOO_MANY_DECIMALS;
        }
        if (amount < rules.minimum()) {
            return RejectReason.WITHDRAWAL_TOO_SMALL;
        }
        if (rules.fee() > decoder.maxFee()) {
            return RejectReason.WITHDRAWAL_FEE_TOO_HIGH;
        }
        final long ofDay = Money.add(state.withdrawals.days.amount(account, asset, now), amount);
        if (ofDay == Money.OVERFLOW || rules.dailyLimit() != 0 && ofDay > rules.dailyLimit()) {
            return RejectReason.WITHDRAWAL_LIMIT;
        }
        if (state.details.openWithdrawals(account) >= EngineLimits.MAX_OPEN_WITHDRAWALS_PER_ACCOUNT) {
            return RejectReason.TOO_MANY_WITHDRAWALS;
        }
        final RejectReason room = state.capacity.checkWithdrawal(account, asset);
        if (room != RejectReason.NONE) {
            return room;
        }
        final long hold = Money.add(amount, rules.fee());
        return hold == Money.OVERFLOW || state.accounts.available(account, asset) < hold
                ? RejectReason.INSUFFICIENT_BALANCE
                : RejectReason.NONE;
    }
}
