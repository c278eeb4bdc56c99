package io.unidatum.exchange.cli.operator.recovery;

import static io.unidatum.exchange.cli.operator.admin.action.Invocation.END_OF_OPTIONS;
import static io.unidatum.exchange.cli.operator.admin.action.Invocation.option;

import io.unidatum.exchange.cli.operator.admin.action.ActionForm;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequest;
import io.unidatum.exchange.cli.operator.admin.action.AdminRequests;
import io.unidatum.exchange.cli.operator.admin.action.Invocation;
import io.unidatum.exchange.cli.operator.admin.funds.FundActions;
import io.unidatum.exchange.cli.operator.admin.withdrawals.EndWithdrawalAction;
import io.unidatum.exchange.cli.operator.recovery.losses.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.losses.Repair;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredLedger;
import io.unidatum.exchange.ledger.cluster.AdapterCommands;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.Hash256;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import io.unidatum.exchange.sbe.order.EndWithdrawalEncoder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Books the lost endings of withdrawals. Those that a chain has paid are booked by {@link AdoptionRun} and the ledger
 * adapter, which know the payment itself, and are only verified here.
 */
record LostWithdrawals(RestoredLedger ledger, RepairSender sender, Revocations revocations) {
    /** Ends or debits the withdrawals that a bank or custodian has paid, and ends those that had failed. */
    void book(final List<RecordedChange> changes) throws SQLException {
        final List<RecordedChange> withdrawals = changes.stream()
                .filter(change -> change.is(RecordedChange.WITHDRAWAL))
                .toList();
        final Set<Long> paid = withdrawals.stream()
                .filter(withdrawal -> state(withdrawal) == WithdrawalState.COMPLETED)
                .map(withdrawal -> withdrawal.number("id"))
                .collect(Collectors.toSet());
        for (final RecordedChange withdrawal : withdrawals) {
            if (state(withdrawal) == WithdrawalState.COMPLETED) {
                if (!withdrawal.flag("onChain") && !isBooked(withdrawal)) {
                    bookPayment(withdrawal);
                }
            } else if (!paid.contains(withdrawal.number("id"))) {
                bookUnpaid(withdrawal);
            }
        }
    }

    /** Returns the withdrawals that a chain had paid, and that are neither completed nor debited yet. */
    List<RecordedChange> unbookedOnChain(final List<RecordedChange> changes) throws SQLException {
        final List<RecordedChange> unbooked = new ArrayList<>();
        for (final RecordedChange change : changes) {
            if (change.is(RecordedChange.WITHDRAWAL)
                    && state(change) == WithdrawalState.COMPLETED
                    && change.flag("onChain")
                    && !isBooked(change)) {
                unbooked.add(change);
            }
        }
        return unbooked;
    }

    void leaveUnconfirmed(final RecordedChange withdrawal) throws SQLException {
        sender.leave(new Repair(
                describe(withdrawal) + " was paid by " + withdrawal.text("transaction") + ", but the ledger adapter"
                        + " has not booked that. Adopt again; only if the vault's record lacks the payment, run this",
                isOpen(withdrawal) ? completion(withdrawal) : debit(withdrawal, reason(withdrawal))));
    }

    private void bookPayment(final RecordedChange withdrawal) throws SQLException {
        final long account = withdrawal.account();
        if (isOpen(withdrawal)) {
            sender.send(describe(withdrawal) + " is completed again", completion(withdrawal), commands -> {
                final EndWithdrawalEncoder command = commands.account(account).endWithdrawalWithReference();
                command.withdrawalId(withdrawal.number("id"))
                        .networkFee(withdrawal.number("networkFee"))
                        .state(WithdrawalState.COMPLETED)
                        .reason("")
                        .reference(withdrawal.text("reference"));
                Hash256.put(command.transactionId(), HexFormat.of().parseHex(withdrawal.text("transaction")));
            });
        } else {
            debitOrBlock(withdrawal);
        }
    }

    /**
     * The funds may be held by an order that is open again, or may have come from a lost trade, transfer or deposit.
     * No reconciliation would notice that the bank lacks them, so their owner must not withdraw them again.
     */
    private void debitOrBlock(final RecordedChange withdrawal) throws SQLException {
        final long account = withdrawal.account();
        final String reason = reason(withdrawal);
        final String effect = describe(withdrawal) + " is debited, because it was paid";
        final AdminRequest adjustment =
                AdminRequests.adjust(account, (int) withdrawal.number("assetId"), -cost(withdrawal), reason);
        if (sender.attempt(effect, adjustment).isEmpty()) {
            return;
        }
        final AdminRequest cancel = AdminRequests.cancelFirmsOrders(account, 0, Side.NULL_VAL);
        if (!sender.send(
                        effect + ", and the firm's orders are cancelled", debit(withdrawal, reason), cancel, adjustment)
                && ledger.hasAccount(account)) {
            revocations.block(account);
        }
    }

    private void bookUnpaid(final RecordedChange withdrawal) throws SQLException {
        final long id = withdrawal.number("id");
        if (state(withdrawal) == WithdrawalState.FAILED) {
            if (isOpen(withdrawal)) {
                sender.send(
                        describe(withdrawal) + " has failed again",
                        Invocation.of(
                                EndWithdrawalAction.class, id, EndWithdrawalAction.FAILED, EndWithdrawalAction.UNPAID),
                        AdapterCommands.failWithdrawal(withdrawal.account(), id, withdrawal.text("reason"))::encode);
            }
        } else if (!withdrawal.flag("onChain") && ledger.stateOf(withdrawal).isEmpty() && !isBooked(withdrawal)) {
            sender.leave(new Repair(
                    describe(withdrawal) + " to " + withdrawal.text("address") + " was open, and is lost."
                            + " Run this only if your bank or custodian has paid it",
                    debit(withdrawal, RestoredLedger.debitReason(id, "hand"))));
        }
    }

    private boolean isOpen(final RecordedChange withdrawal) throws SQLException {
        return ledger.stateOf(withdrawal)
                .filter(state -> state != WithdrawalState.COMPLETED && state != WithdrawalState.FAILED)
                .isPresent();
    }

    private boolean isBooked(final RecordedChange withdrawal) throws SQLException {
        return ledger.stateOf(withdrawal).orElse(null) == WithdrawalState.COMPLETED || ledger.isDebited(withdrawal);
    }

    private static WithdrawalState state(final RecordedChange withdrawal) {
        return WithdrawalState.get((short) withdrawal.number("state"));
    }

    /** Returns what has left the exchange. The rest of the fee stays with the customer. */
    private static long cost(final RecordedChange withdrawal) {
        return withdrawal.number("amount") + withdrawal.number("networkFee");
    }

    private static String reason(final RecordedChange withdrawal) {
        return RestoredLedger.debitReason(withdrawal.number("id"), withdrawal.text("transaction"));
    }

    private static String describe(final RecordedChange withdrawal) {
        return "Withdrawal " + withdrawal.text("id") + " of " + withdrawal.decimal("amount") + " "
                + withdrawal.text("asset") + " of account " + withdrawal.account();
    }

    private static String completion(final RecordedChange withdrawal) {
        return Invocation.of(
                EndWithdrawalAction.class,
                withdrawal.text("id"),
                option(EndWithdrawalAction.COMPLETED, withdrawal.text("transaction")),
                option(EndWithdrawalAction.NETWORK_FEE, withdrawal.decimal("networkFee")));
    }

    private static String debit(final RecordedChange withdrawal, final String reason) {
        return Invocation.of(
                FundActions.Adjust.class,
                option(ActionForm.REASON, reason),
                END_OF_OPTIONS,
                withdrawal.account(),
                withdrawal.text("asset"),
                Decimal8.format(-cost(withdrawal)));
    }
}
