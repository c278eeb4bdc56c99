package io.unidatum.exchange.engine.events;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.VersionGates;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.assets.Asset;
import io.unidatum.exchange.engine.state.funds.Withdrawal;
import io.unidatum.exchange.engine.state.funds.WithdrawalRules;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.MessageHeaderEncoder;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.event.WithdrawalCancelRequestedEncoder;
import io.unidatum.exchange.sbe.event.WithdrawalEndedEncoder;
import io.unidatum.exchange.sbe.event.WithdrawalRequestedEncoder;
import io.unidatum.exchange.sbe.event.WithdrawalRulesChangedEncoder;

/** Writes events for withdrawals and withdrawal rules. */
public final class WithdrawalEvents {
    private final VersionGates gates;
    private final AccountRegistry accounts;
    private final JournalFramer framer;
    private final OriginWriter origin;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WithdrawalRulesChangedEncoder rulesChanged = new WithdrawalRulesChangedEncoder();
    private final WithdrawalRequestedEncoder requested = new WithdrawalRequestedEncoder();
    private final WithdrawalCancelRequestedEncoder cancelRequested = new WithdrawalCancelRequestedEncoder();
    private final WithdrawalEndedEncoder ended = new WithdrawalEndedEncoder();

    public WithdrawalEvents(final ExchangeState state, final JournalFramer framer, final OriginWriter origin) {
        this.gates = state;
        this.accounts = state.accounts;
        this.framer = framer;
        this.origin = origin;
    }

    public void rulesChanged(final Asset asset, final WithdrawalRules rules, final FixedText reason) {
        rulesChanged
                .wrapAndApplyHeader(
                        framer.buffer(),
                        framer.next(WithdrawalRulesChangedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_2),
                        header)
                .assetId(asset.id)
                .fee(rules.fee())
                .minimum(rules.minimum())
                .dailyLimit(rules.dailyLimit())
                .enabled(rules.enabled() ? BooleanType.TRUE : BooleanType.FALSE);
        origin.write(rulesChanged.origin());
        reason.write(
                rulesChanged.buffer(), rulesChanged.offset() + WithdrawalRulesChangedEncoder.reasonEncodingOffset());
    }

    public void requested(final Withdrawal withdrawal, final long maxFee) {
        final int account = withdrawal.account();
        final int at = reserveRequested(withdrawal);
        requested
                .wrapAndApplyHeader(framer.buffer(), at, header)
                .account(accounts.id(account))
                .accountSequence(accounts.nextSequence(account))
                .withdrawalId(withdrawal.id())
                .assetId(withdrawal.asset().id)
                .amount(withdrawal.amount())
                .fee(withdrawal.fee())
                .available(accounts.available(account, withdrawal.asset()))
                .held(accounts.held(account, withdrawal.asset()))
                .beneficiary(withdrawal.beneficiary())
                .maxFee(maxFee);
        origin.write(requested.origin());
        withdrawal
                .address()
                .write(requested.buffer(), requested.offset() + WithdrawalRequestedEncoder.addressEncodingOffset());
    }

    private int reserveRequested(final Withdrawal withdrawal) {
        if (gates.reportsMaxFeeOfWithdrawals()) {
            return framer.next(WithdrawalRequestedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_9);
        }
        return withdrawal.beneficiary().isEmpty()
                ? framer.next(WithdrawalRequestedEncoder.beneficiaryEncodingOffset(), JournalFramer.VERSION_2)
                : framer.next(WithdrawalRequestedEncoder.maxFeeEncodingOffset(), JournalFramer.VERSION_8);
    }

    public void cancelRequested(final Withdrawal withdrawal) {
        final int at = framer.next(WithdrawalCancelRequestedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_9);
        cancelRequested
                .wrapAndApplyHeader(framer.buffer(), at, header)
                .account(accounts.id(withdrawal.account()))
                .accountSequence(accounts.nextSequence(withdrawal.account()))
                .withdrawalId(withdrawal.id());
        origin.write(cancelRequested.origin());
    }

    /**
     * Writes the event for a completed or failed withdrawal. The transaction id is zero if it failed, and the reason is
     * empty if it completed.
     */
    public void ended(
            final Withdrawal withdrawal,
            final WithdrawalState state,
            final long networkFee,
            final int house,
            final Bytes32 transactionId,
            final FixedText reason,
            final String reference) {
        final int account = withdrawal.account();
        final Asset asset = withdrawal.asset();
        final int at = reference.isEmpty()
                ? framer.next(WithdrawalEndedEncoder.referenceEncodingOffset(), JournalFramer.VERSION_2)
                : framer.next(WithdrawalEndedEncoder.BLOCK_LENGTH, JournalFramer.VERSION_8);
        ended.wrapAndApplyHeader(framer.buffer(), at, header)
                .account(accounts.id(account))
                .accountSequence(accounts.nextSequence(account))
                .withdrawalId(withdrawal.id())
                .assetId(asset.id)
                .state(state)
                .amount(withdrawal.amount())
                .fee(withdrawal.fee())
                .networkFee(networkFee)
                .available(accounts.available(account, asset))
                .held(accounts.held(account, asset))
                .houseAvailable(accounts.available(house, asset))
                .houseHeld(accounts.held(house, asset))
                .reference(reference);
        ended.transactionId()
                .w0(transactionId.w0())
                .w1(transactionId.w1())
                .w2(transactionId.w2())
                .w3(transactionId.w3());
        origin.write(ended.origin());
        reason.write(ended.buffer(), ended.offset() + WithdrawalEndedEncoder.reasonEncodingOffset());
    }
}
