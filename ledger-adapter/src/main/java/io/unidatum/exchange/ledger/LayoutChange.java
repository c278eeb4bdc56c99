package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.postgresql.util.PSQLException;

/** The SQL of the switch to the compact layout. The database's function {@code switch_layout} does the work. */
final class LayoutChange {
    private static final String LOCK_NOT_AVAILABLE = "55P03";

    /**
     * Readers queue behind the switch's locks, even while it only waits for them, so everything that it may wait for is
     * bounded: a lock, the whole statement, and this process. The commit waits for neither disk nor standby. If it is
     * lost, so is every later batch, and the switch is made again.
     */
    static final String LIMITS = """
            SET LOCAL lock_timeout = '200ms';
            SET LOCAL statement_timeout = '800ms';
            SET LOCAL idle_in_transaction_session_timeout = '1s';
            SET LOCAL synchronous_commit = off""";

    private static final String OLDEST_USERS = """
            SELECT format('%s (pid %s, role %s)', coalesce(nullif(application_name, ''), 'a session'), pid, usename)
            FROM pg_stat_activity
            WHERE datname = current_database() AND pid <> pg_backend_pid() AND pid IN (
              SELECT pid FROM pg_locks WHERE granted AND relation IN (SELECT t.relation FROM replaced_tables() t))
            ORDER BY xact_start NULLS FIRST, pid LIMIT 3""";

    private LayoutChange() {}

    /** Describes each of the operator's objects that the switch cannot carry over. */
    static List<String> obstacles(final Connection connection) throws SQLException {
        return Sql.list(connection, "SELECT layout_obstacles()", row -> row.getString(1));
    }

    /**
     * Attempts the switch in the connection's transaction, which the caller commits.
     *
     * @return why the switch is not possible now, in which case nothing has changed.
     * @throws SQLException if the connection failed.
     */
    static Optional<String> attempt(final Connection connection) throws SQLException {
        try {
            Sql.execute(connection, LIMITS);
            // The function checks this too, but only once it has made readers wait.
            final List<String> obstacles = obstacles(connection);
            if (!obstacles.isEmpty()) {
                return Optional.of("these cannot be carried over: " + String.join("; ", obstacles));
            }
            Sql.execute(connection, "SELECT switch_layout()");
            return Optional.empty();
        } catch (final PSQLException ex) {
            if (connection.isClosed() || ex.getServerErrorMessage() == null) {
                throw ex;
            }
            connection.rollback();
            return Optional.of(explain(connection, ex));
        }
    }

    private static String explain(final Connection connection, final PSQLException refusal) throws SQLException {
        final List<String> users = LOCK_NOT_AVAILABLE.equals(refusal.getSQLState())
                ? Sql.list(connection, OLDEST_USERS, row -> row.getString(1))
                : List.of();
        return users.isEmpty()
                ? refusal.getServerErrorMessage().getMessage()
                : "the tables are in use by " + String.join(", ", users);
    }
}
