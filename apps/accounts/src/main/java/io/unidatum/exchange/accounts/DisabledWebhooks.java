package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Notifies users by e-mail when a webhook is disabled. The endpoint is marked in the transaction that queues the
 * message, so each is reported once. Thread safe.
 */
record DisabledWebhooks(AccountsContext context, PeopleDatabase database, MailQueue mails) {

    /** The queue length at which these notifications pause, to leave room for password reset e-mail. */
    private static final int MAX_QUEUED = 1_000;

    /** The gateways create this table when webhooks are first used, and they own it. */
    private static final String IS_AVAILABLE = """
            SELECT EXISTS (SELECT FROM pg_namespace n JOIN pg_class c ON relnamespace = n.oid
              JOIN pg_attribute ON attrelid = c.oid
              WHERE nspname = 'webhooks' AND relname = 'endpoint' AND attname = 'owner_notified'
                AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(c.oid, 'UPDATE'))""";

    private static final String NEXT = """
            UPDATE webhooks.endpoint e SET owner_notified = true
            WHERE (SELECT count(*) FROM message) < ? AND webhook_id = (SELECT webhook_id FROM webhooks.endpoint
              WHERE status = 'disabled' AND NOT owner_notified LIMIT 1 FOR UPDATE SKIP LOCKED)
            RETURNING webhook_id, account_id, (SELECT person_id FROM person WHERE account = coalesce(
              (SELECT master_account FROM public.accounts a WHERE a.account_id = e.account_id), e.account_id))""";

    /**
     * The notification text. It omits the URL and the error, because any API key holder can control them and the URL
     * may contain a token.
     */
    private static final String TEXT = """
            Webhook %1$s of account %2$s has been disabled.

            Its deliveries failed, or its API key is no longer valid.
            No event is lost. This request shows the reason as last_error:

            GET /api/v1/account/webhooks

            Once you have corrected it, continue where the webhook stopped:

            POST /api/v1/account/webhooks/%1$s/resume
            """;

    /** A disabled webhook. {@code person} is 0 if an operator opened the account. */
    private record Disabled(long webhook, long account, long person) {}

    /** Queues the next message, and returns whether more may be waiting. */
    boolean queueNext() {
        return !context.mailServer().isEmpty()
                && database.run(connection -> Sql.is(connection, IS_AVAILABLE) && queueNext(connection));
    }

    private boolean queueNext(final Connection connection) throws SQLException {
        final Disabled next = Sql.find(
                connection, NEXT, row -> new Disabled(row.getLong(1), row.getLong(2), row.getLong(3)), MAX_QUEUED);
        if (next == null) {
            return false;
        }
        final Person person = Person.find(connection, next.person());
        if (person != null) {
            mails.notifyUser(connection, person, "Webhook disabled", TEXT.formatted(next.webhook(), next.account()));
        }
        return true;
    }
}
