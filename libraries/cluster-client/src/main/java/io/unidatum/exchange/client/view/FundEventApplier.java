package io.unidatum.exchange.client.view;

import io.unidatum.exchange.sbe.common.BalanceChangeKind;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.event.BalanceChangedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalCancelRequestedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalEndedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalRequestedDecoder;
import io.unidatum.exchange.sbe.event.WithdrawalRulesChangedDecoder;

/** Applies deposits, adjustments, transfers, withdrawals and withdrawal rules to the view. */
final class FundEventApplier {
    private static final long HOUSE_ACCOUNT = 2;

    private final ViewChanges changes;

    FundEventApplier(final ViewChanges changes) {
        this.changes = changes;
    }

    void onRules(final WithdrawalRulesChangedDecoder rules) {
        changes.state.withdrawalRules.put(
                rules.assetId(),
                new WithdrawalRulesView(
                        rules.assetId(),
                        rules.fee(),
                        rules.minimum(),
                        rules.dailyLimit(),
                        rules.enabled() == BooleanType.TRUE));
    }

    void onBalance(final BalanceChangedDecoder balance) {
        final AccountView account = changes.state.accountOf(balance.account());
        changes.setBalance(balance.account(), balance.assetId(), balance.available(), balance.held());
        if (balance.kind() == BalanceChangeKind.DEPOSIT) {
            account.fundsSequence(changes.sequence);
            changes.listener.onDeposit(new DepositView(
                    balance.account(),
                    balance.assetId(),
                    balance.amount(),
                    Hashes.hex(balance.depositId()),
                    changes.time,
                    changes.sequence,
                    balance.reference(),
                    balance.label()));
        } else if (balance.kind() == BalanceChangeKind.TRANSFER) {
            account.master().fundsSequence(changes.sequence);
            changes.listener.onTransfer(new TransferView(
                    balance.transferId(),
                    balance.account(),
                    balance.assetId(),
                    balance.amount(),
                    changes.time,
                    changes.sequence));
        } else if (balance.kind() == BalanceChangeKind.ADJUSTMENT) {
            // It may be the debit of a lost withdrawal, which the lookup of an idempotency key must see.
            account.fundsSequence(changes.sequence);
        }
    }

    void onRequested(final WithdrawalRequestedDecoder requested) {
        final WithdrawalView withdrawal = new WithdrawalView(
                requested.withdrawalId(),
                requested.account(),
                requested.assetId(),
                requested.amount(),
                requested.fee(),
                requested.address(),
                WithdrawalState.HELD,
                "",
                "",
                changes.time,
                0,
                changes.sequence,
                requested.beneficiary(),
                "");
        changes.state.put(withdrawal);
        changes.setBalance(requested.account(), requested.assetId(), requested.available(), requested.held());
        changes.listener.onWithdrawal(withdrawal);
    }

    /** Only the ledger keeps the request, because a snapshot does not have it. */
    void onCancelRequested(final WithdrawalCancelRequestedDecoder cancel) {
        changes.state.accountOf(cancel.account()).fundsSequence(changes.sequence);
    }

    void onEnded(final WithdrawalEndedDecoder ended) {
        final AccountView account = changes.state.accountOf(ended.account());
        final WithdrawalView before = account.withdrawal(ended.withdrawalId());
        final boolean completed = ended.state() == WithdrawalState.COMPLETED;
        final WithdrawalView withdrawal = new WithdrawalView(
                ended.withdrawalId(),
                ended.account(),
                ended.assetId(),
                ended.amount(),
                ended.fee(),
                before == null ? "" : before.address(),
                ended.state(),
                completed ? Hashes.hex(ended.transactionId()) : "",
                completed ? "" : ended.reason(),
                before == null ? 0 : before.requestedTime(),
                changes.time,
                changes.sequence,
                before == null ? "" : before.beneficiary(),
                ended.reference());
        changes.state.put(withdrawal);
        changes.setBalance(ended.account(), ended.assetId(), ended.available(), ended.held());
        if (completed) {
            changes.setBalance(HOUSE_ACCOUNT, ended.assetId(), ended.houseAvailable(), ended.houseHeld());
        }
        changes.listener.onWithdrawal(withdrawal);
    }
}
