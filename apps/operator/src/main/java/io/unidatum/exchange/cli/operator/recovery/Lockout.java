package io.unidatum.exchange.cli.operator.recovery;

import io.unidatum.exchange.cli.operator.recovery.losses.ReplacedDatabase;
import io.unidatum.exchange.cli.operator.recovery.losses.UnreadChanges;
import java.sql.SQLException;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Locks all customers out after a restore whose lost changes cannot be read. Any key, password, address or webhook of
 * the backup may have been taken away since.
 *
 * @param journalEnd returns the sequence of the cluster's last event.
 */
record Lockout(UnreadChanges unread, RepairSender sender, LongSupplier journalEnd) {
    /** Spares the customers for all losses so far. A takeover does so, because it loses only seconds. */
    void waive() throws SQLException {
        if (!sender.isDryRun()) {
            unread.markAssessed(journalEnd.getAsLong());
        }
    }

    /** Takes the argument of {@link UnreadChanges#exist}. */
    void runIfNeeded(final List<ReplacedDatabase> replaced) throws SQLException {
        if (!unread.exist(replaced)) {
            waive();
            return;
        }
        // The keys come first, because the lock-out in PostgreSQL marks the restore as assessed.
        sender.sendAll(
                "The lost changes cannot be read, so all API keys and sessions are revoked",
                unread.enabledKeys().stream().map(Revocations::revocation).toList());
        if (!sender.isDryRun()) {
            unread.lockOut(journalEnd.getAsLong());
        }
        sender.report("All customers must reset their passwords, their saved addresses wait again, and their webhooks"
                + " are disabled: see 'exchange manual backup#if-the-lost-changes-cannot-be-read'");
    }
}
