package io.unidatum.exchange.cli.operator.recovery.losses;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * Finds out whether a restore has lost changes that cannot be read, and locks the customers out in PostgreSQL. Each
 * restore is assessed once, so a repeated recovery takes nothing away that was created since.
 *
 * @param previous the database that holds the replaced ones; it need not exist.
 */
public record UnreadChanges(RestoredLedger ledger, Optional<DataSource> previous) {
    private static final String NOTE = """
            BEGIN;
            SET LOCAL ROLE pg_database_owner;
            CREATE TABLE IF NOT EXISTS unread_changes (note uuid);
            INSERT INTO unread_changes VALUES ('%s');
            COMMIT;
            """;
    private static final String ENABLED_KEYS = """
            SELECT sequence, occurred_at, event, a.account_id, details
            FROM api_keys JOIN admin_audit a USING (sequence) WHERE enabled ORDER BY sequence""";
    private static final String HAS_NEW_GAP = """
            SELECT coalesce(max(sequence) FILTER (WHERE kind = 'gap'), 0)
              > coalesce(max(sequence) FILTER (WHERE kind = 'assessed'), 0) FROM recovery_marks""";
    private static final String NEW_NOTES = "SELECT unnest(?::uuid[]) EXCEPT SELECT note FROM recovery_marks";
    private static final String MARK =
            "INSERT INTO recovery_marks (kind, sequence, note) VALUES ('assessed', ?, ?::uuid)";

    /** A backup of an earlier release may lack some of these tables. */
    private static final List<Step> LOCK_OUT = List.of(
            new Step(
                    "people.market_key",
                    "UPDATE people.market_key SET ended_at = now(), token_hash = NULL WHERE ended_at IS NULL"),
            new Step("people.link", "DELETE FROM people.link"),
            new Step("people.person", "UPDATE people.person SET password_hash = NULL"),
            new Step("people.person", """
                    INSERT INTO locked_logins (account_id) SELECT account FROM people.person WHERE account IS NOT NULL
                    ON CONFLICT (account_id) DO UPDATE SET is_new = true"""),
            // The service "accounts" knows the waiting time, and restarts it for these addresses.
            new Step("people.withdrawal_address", "UPDATE people.withdrawal_address SET good_from = 'infinity'"),
            // An owner may have stopped the end of an address book.
            new Step("people.address_book", """
                    UPDATE people.address_book SET ends_at = NULL WHERE ends_at > (
                      SELECT coalesce(max(occurred_at), now()) FROM admin_audit
                      WHERE sequence < (SELECT max(sequence) FROM recovery_marks WHERE kind = 'gap'))"""),
            new Step("webhooks.endpoint", """
                    UPDATE webhooks.endpoint SET status = 'disabled',
                      last_error = 'the exchange was restored: resume it if you still want it'
                    WHERE status = 'active'"""));

    private record Step(String table, String statement) {}

    /**
     * Returns SQL that tells a later recovery that the extracts beside it are incomplete. Without this note, the
     * extract of an earlier restore could be taken for that of the present one.
     */
    public static String note() {
        return NOTE.formatted(UUID.randomUUID());
    }

    /**
     * Whether the customers must be locked out.
     *
     * @param replaced the replaced databases that are not closed.
     */
    public boolean exist(final List<ReplacedDatabase> replaced) throws SQLException {
        if (!newNotes().isEmpty()) {
            return true;
        }
        for (final ReplacedDatabase each : replaced) {
            if (!ledger.isCompared(each) && (each.hasLogins() || !ledger.hasLogins())) {
                return false;
            }
        }
        return Sql.is(ledger.connection(), HAS_NEW_GAP);
    }

    /** Records that nobody is to be locked out for the losses up to a sequence. */
    public void markAssessed(final long sequence) throws SQLException {
        if (ChangeQueries.hasTable(ledger.connection(), "recovery_marks")) {
            Sql.change(ledger.connection(), MARK, sequence, null);
        }
    }

    /** Returns all API keys and sessions that the cluster accepts, including those that operators have issued. */
    public List<RecordedChange> enabledKeys() throws SQLException {
        return Sql.list(ledger.connection(), ENABLED_KEYS, RecordedChange::read);
    }

    /** Locks all log-ins, suspends saved addresses and disables webhooks, and marks the restore as assessed. */
    public void lockOut(final long sequence) throws SQLException {
        final List<String> notes = newNotes();
        ledger.transact(true, () -> {
            for (final Step step : LOCK_OUT) {
                if (ChangeQueries.hasTable(ledger.connection(), step.table())) {
                    Sql.change(ledger.connection(), step.statement());
                }
            }
            markAssessed(sequence);
            for (final String note : notes) {
                Sql.change(ledger.connection(), MARK, sequence, note);
            }
        });
    }

    private List<String> newNotes() throws SQLException {
        final List<String> all = previous.isPresent()
                ? ReplacedDatabase.read(previous.get(), UnreadChanges::notes).orElse(List.of())
                : List.of();
        final Object notes = all.toArray(String[]::new);
        return Sql.list(ledger.connection(), NEW_NOTES, row -> row.getString(1), notes);
    }

    private static List<String> notes(final Connection previous) throws SQLException {
        return ChangeQueries.hasTable(previous, "unread_changes")
                ? Sql.list(previous, "SELECT note FROM unread_changes", row -> row.getString(1))
                : List.of();
    }
}
