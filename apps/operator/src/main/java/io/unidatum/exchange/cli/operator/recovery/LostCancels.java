package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.operator.admin.action.Invocation;
import io.unidatum.exchange.cli.operator.admin.withdrawals.EndWithdrawalAction;
import io.unidatum.exchange.cli.operator.recovery.losses.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredLedger;
import io.unidatum.exchange.sbe.common.WithdrawalState;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Repeats the lost requests to cancel a withdrawal, so that a restore does not make the withdrawal payable again. */
record LostCancels(RestoredLedger ledger, RepairSender sender) {
    /** Leaves out the withdrawals that had ended, which {@link LostWithdrawals} books. They may have been paid. */
    void repeat(final List<RecordedChange> changes) throws SQLException {
        final Set<Long> ended = changes.stream()
                .filter(change -> change.is(RecordedChange.WITHDRAWAL))
                .filter(withdrawal -> withdrawal.number("state") != WithdrawalState.HELD.value())
                .map(withdrawal -> withdrawal.number("id"))
                .collect(Collectors.toSet());
        for (final RecordedChange change : changes) {
            final long id = change.number("withdrawalId");
            if (change.is(RecordedChange.CANCEL) && !ended.contains(id) && ledger.lacksCancel(change)) {
                sender.send(
                        "The cancel of withdrawal " + id + " of account " + change.account() + " is requested again",
                        Invocation.of(EndWithdrawalAction.class, id, EndWithdrawalAction.FAILED),
                        commands -> commands.account(change.account())
                                .cancelWithdrawal()
                                .withdrawalId(id));
            }
        }
    }
}
