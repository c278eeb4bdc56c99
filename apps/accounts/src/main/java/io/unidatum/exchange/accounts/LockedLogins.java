package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Completes the lock-out of a restore whose lost changes cannot be read. The restore cannot do this itself: it runs
 * before this service has migrated its schema, and knows neither the waiting period nor the mail server. Thread safe.
 */
record LockedLogins(AccountsContext context, PeopleDatabase database, MailQueue mails) {
    /** The queue length at which these notifications pause, so that they do not delay the resets they ask for. */
    private static final int MAX_QUEUED = 100;

    /** The ledger adapter creates this table. */
    private static final String IS_AVAILABLE =
            "SELECT coalesce(has_table_privilege(to_regclass('public.locked_logins'), 'DELETE'), false)";

    private static final String RESTART_ADDRESSES =
            "UPDATE withdrawal_address SET good_from = now() + ? * interval '1 second' WHERE good_from = 'infinity'";
    private static final String DOUBT_PASSKEYS = """
            WITH locked AS (UPDATE public.locked_logins SET is_new = false WHERE is_new RETURNING account_id)
            UPDATE passkey SET is_doubted = true
            WHERE person_id IN (SELECT person_id FROM person JOIN locked ON account = account_id)""";
    private static final String NEXT = """
            DELETE FROM public.locked_logins
            WHERE (SELECT count(*) FROM message) < ? AND account_id = (SELECT account_id FROM public.locked_logins
              WHERE NOT is_new ORDER BY account_id LIMIT 1 FOR UPDATE SKIP LOCKED)
            RETURNING coalesce((SELECT person_id FROM person WHERE account = account_id), 0)""";
    private static final String TEXT = """
            The exchange was restored from a backup, and recent changes of your account may be lost.
            To protect the account, your password, sessions and API keys no longer work.

            Please reset your password on the log-in page. Then check your second factors and withdrawal addresses,
            because one that you had removed may be listed again. Saved addresses must wait as new ones do.
            A passkey logs you in alone again once you have used it together with the new password.
            """;

    /** Does the next piece of work, and returns whether more may be waiting. */
    boolean doNext() {
        return database.run(connection -> {
            Sql.change(connection, RESTART_ADDRESSES, context.addressWait.toSeconds());
            if (!Sql.is(connection, IS_AVAILABLE)) {
                return false;
            }
            Sql.change(connection, DOUBT_PASSKEYS);
            return !context.mailServer().isEmpty() && queueNext(connection);
        });
    }

    private boolean queueNext(final Connection connection) throws SQLException {
        final Long id = Sql.find(connection, NEXT, row -> row.getLong(1), MAX_QUEUED);
        if (id == null) {
            return false;
        }
        final Person person = Person.find(connection, id);
        if (person != null) {
            mails.notifyUser(connection, person, "Your log-in is locked", TEXT);
        }
        return true;
    }
}
