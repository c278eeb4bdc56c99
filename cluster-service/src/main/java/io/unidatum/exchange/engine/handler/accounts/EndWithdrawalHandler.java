package io.unidatum.exchange.engine.handler.accounts;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Keys;
import io.unidatum.exchange.engine.base.Utf8Field;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.WithdrawalEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.Withdrawal;
import io.unidatum.exchange.engine.state.funds.WithdrawalDays;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.EndWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles EndWithdrawal. On completion, the amount and the network fee leave the exchange, and the house keeps the rest
 * of the fee. On failure, the hold is released. The command is also accepted for blocked accounts.
 */
public final class EndWithdrawalHandler implements CommandHandler {
    private final EndWithdrawalDecoder decoder = new EndWithdrawalDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final WithdrawalEvents events;

    public EndWithdrawalHandler(final ExchangeState state, final WithdrawalEvents events) {
        this.state = state;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Withdrawal withdrawal = state.withdrawals.get(decoder.withdrawalId());
        if (withdrawal == null || state.accounts.id(withdrawal.account()) != command.account()) {
            return RejectReason.UNKNOWN_WITHDRAWAL;
        }
        final WithdrawalState end = decoder.state();
        if (end != WithdrawalState.COMPLETED && end != WithdrawalState.FAILED) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        final long networkFee = decoder.networkFee();
        if (networkFee < 0 || networkFee > (end == WithdrawalState.COMPLETED ? withdrawal.fee() : 0)) {
            return RejectReason.INVALID_AMOUNT;
        }
        reasonText.read(decoder.buffer(), decoder.offset() + EndWithdrawalDecoder.reasonEncodingOffset());
        final boolean isLong = state.hasPaymentDetails()
                && command.hasFieldsOf(EndWithdrawalDecoder.referenceSinceVersion(), EndWithdrawalDecoder.BLOCK_LENGTH);
        final String reference = isLong
                ? Utf8Field.read(
                        command.buffer(),
                        decoder.offset() + EndWithdrawalDecoder.referenceEncodingOffset(),
                        EndWithdrawalDecoder.referenceLength())
                : "";
        if (!reasonText.isPrintable() || reference == null) {
            return RejectReason.INVALID_NAME;
        }
        state.withdrawals.remove(withdrawal);
        final int house = state.accounts.get(ReservedAccounts.HOUSE);
        if (end == WithdrawalState.COMPLETED) {
            complete(withdrawal, networkFee, house);
            events.ended(
                    withdrawal, end, networkFee, house, Keys.read(decoder.transactionId()), FixedText.EMPTY, reference);
        } else {
            fail(withdrawal, command.now());
            events.ended(withdrawal, end, 0, house, Bytes32.ZERO, reasonText, reference);
        }
        return RejectReason.NONE;
    }

    /**
     * Completes a withdrawal. The house balance cannot overflow, because the fee is already part of the asset's supply.
     */
    private void complete(final Withdrawal withdrawal, final long networkFee, final int house) {
        final Asset asset = withdrawal.asset();
        state.accounts.takeHeld(withdrawal.account(), asset, withdrawal.hold());
        state.accounts.addAvailable(house, asset, withdrawal.fee() - networkFee);
        asset.addToSupply(-(withdrawal.amount() + networkFee));
    }

    private void fail(final Withdrawal withdrawal, final long now) {
        final int account = withdrawal.account();
        final Asset asset = withdrawal.asset();
        state.accounts.hold(account, asset, -withdrawal.hold());
        if (WithdrawalDays.dayOf(withdrawal.time()) == WithdrawalDays.dayOf(now)) {
            final WithdrawalDays days = state.withdrawals.days;
            days.set(state.accounts.id(account), asset.id, days.amount(account, asset, now) - withdrawal.amount(), now);
        }
    }
}
