package io.unidatum.exchange.accounts;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Notifies users of their withdrawals by e-mail. It follows the ledger and saves its position in the transaction that
 * queues the mail, so each withdrawal is reported once, regardless of the key used or of process failures. Thread safe.
 */
record WithdrawalMail(PeopleDatabase database, SecurityNotifier notifier) {
    private static final int BATCH = 200;

    /**
     * The queue length at which these notifications pause, to leave room for password reset e-mail. Delayed
     * notifications are combined into fewer messages.
     */
    private static final int MAX_QUEUED = 1_000;

    private static final String POSITION = """
            SELECT last_id FROM withdrawal_mail
            WHERE last_id < (SELECT max(withdrawal_id) FROM public.withdrawals) AND (SELECT count(*) FROM message) < ?
            FOR UPDATE SKIP LOCKED""";

    /** Selects the next batch, and reformats the chain id that the journal appends to an Ethereum address. */
    private static final String NEXT = """
            SELECT withdrawal_id, person_id, trim_scale(public.decimal8(amount))::text, a.name,
              regexp_replace(address, '^(0x.{40})on([0-9]+)$', '\\1 on chain \\2'), requested_at,
              coalesce(w.beneficiary, '')
            FROM public.withdrawals w JOIN public.assets a USING (asset_id) LEFT JOIN person ON account = account_id
            WHERE withdrawal_id > ? ORDER BY withdrawal_id LIMIT ?""";

    /** A withdrawal to report. {@code person} is 0 if an operator opened the account. */
    private record Withdrawal(long id, long person, String text) {}

    /** Queues the next batch, and returns whether more may be waiting. */
    boolean queueNext() {
        return database.run(this::queueNext);
    }

    private boolean queueNext(final Connection connection) throws SQLException {
        final Long position = Sql.find(connection, POSITION, row -> row.getLong(1), MAX_QUEUED);
        final List<Withdrawal> batch =
                position == null ? List.of() : Sql.list(connection, NEXT, WithdrawalMail::read, position, BATCH);
        if (batch.isEmpty()) {
            return false;
        }
        final Map<Long, String> texts = batch.stream()
                .collect(Collectors.toMap(Withdrawal::person, Withdrawal::text, (one, next) -> one + "\n\n" + next));
        for (final Map.Entry<Long, String> text : texts.entrySet()) {
            final Person person = Person.find(connection, text.getKey());
            if (person != null) {
                notifier.inform(connection, person, "Withdrawal requested", text.getValue() + howToCancel());
            }
        }
        Sql.change(
                connection,
                "UPDATE withdrawal_mail SET last_id = ?",
                batch.get(batch.size() - 1).id());
        return batch.size() == BATCH;
    }

    private String howToCancel() {
        return "\n\nIf you did not request a withdrawal, cancel it at once under Funds. A payment that has been sent"
                + " cannot be cancelled.\n\n" + notifier.context().publicUrl() + "/#/funds";
    }

    /** Words a beneficiary, who may be empty, to follow an address. An intruder may have written the name. */
    static String beneficiary(final String name) {
        return name.isEmpty() ? "" : " in the name of " + SecurityNotifier.quote(name);
    }

    private static Withdrawal read(final ResultSet row) throws SQLException {
        final String text = "Withdrawal %s was requested from your account at %s:\n%s %s to %s%s"
                .formatted(
                        row.getLong(1),
                        row.getTimestamp(6).toInstant().truncatedTo(ChronoUnit.SECONDS),
                        row.getString(3),
                        row.getString(4),
                        row.getString(5),
                        beneficiary(row.getString(7)));
        return new Withdrawal(row.getLong(1), row.getLong(2), text);
    }
}
