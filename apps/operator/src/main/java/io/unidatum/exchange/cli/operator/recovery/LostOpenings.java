package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.operator.admin.accounts.AccountActions;
import io.unidatum.exchange.cli.operator.admin.action.Echo;
import io.unidatum.exchange.cli.operator.admin.action.Invocation;
import io.unidatum.exchange.cli.operator.recovery.losses.RecordedChange;
import io.unidatum.exchange.cli.operator.recovery.losses.RestoredLedger;
import io.unidatum.exchange.protocol.Actors;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Opens the lost accounts of a firm's back end again, which still refers to their numbers. That grants nothing, because
 * they have neither funds nor keys. It lets the recovery apply their lost blocks before the back end issues new keys.
 */
record LostOpenings(RestoredLedger ledger, RepairSender sender) {
    /** Returns whether it has sent a command. */
    boolean repeat(final List<RecordedChange> changes) throws SQLException {
        boolean hasSent = false;
        for (final RecordedChange change : changes) {
            if (change.is(RecordedChange.OPENING)) {
                hasSent |= repeat(change.account(), change.text("text"));
            }
        }
        return hasSent;
    }

    private boolean repeat(final long account, final String id) throws SQLException {
        final Optional<Long> present = ledger.backEndAccount(id);
        if (present.isEmpty() && !ledger.hasAccount(account)) {
            return sender.send(
                    "Account " + account + " of the back end is opened again, as " + id,
                    Invocation.of(AccountActions.CreateAccount.class, account),
                    commands -> commands.account(account)
                            .actor(Actors.BACK_END)
                            .openBackEndAccount()
                            .externalId(id));
        }
        if (!present.equals(Optional.of(account))) {
            sender.report(Echo.warning("the back end's " + id + " has lost the number " + account
                    + ". Have the back end open it again, and use its new number in the commands below"));
        }
        return false;
    }
}
