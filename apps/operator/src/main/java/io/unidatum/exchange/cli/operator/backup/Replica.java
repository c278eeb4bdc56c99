package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.cli.base.UserError;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.OptionalLong;
import javax.sql.DataSource;

/** Checks and promotes the second site's PostgreSQL replica. */
public record Replica(DataSource database) {
    private static final String IS_REPLICA = "SELECT pg_is_in_recovery()";
    private static final String MAY_PROMOTE =
            "SELECT has_function_privilege('pg_promote(boolean, integer)', 'EXECUTE')";
    private static final String MAY_SKIP_ACCOUNTS =
            "SELECT coalesce(has_sequence_privilege(to_regclass('people.account_number'), 'UPDATE'), true)";
    private static final String NOT_PERMITTED = "42501";

    /**
     * Skips more account numbers than the first site could have assigned without replicating them. Deposit addresses
     * are derived from account numbers, so the numbers must not be reused.
     */
    private static final String SKIP_ACCOUNTS =
            "SELECT setval(numbers, nextval(numbers) + 10000) FROM to_regclass('people.account_number') numbers";

    /**
     * Checks that the user has the rights that {@link #promote} needs. Changes nothing.
     *
     * @return the sequence of the replica's last event, or empty if the database is already a primary.
     */
    public OptionalLong check() throws SQLException {
        try (Connection connection = database.getConnection()) {
            if (!Sql.is(connection, MAY_SKIP_ACCOUNTS)) {
                throw new UserError("POSTGRES_USER may not update people.account_number: use the database's owner");
            }
            if (!Sql.is(connection, IS_REPLICA)) {
                return OptionalLong.empty();
            }
            if (!Sql.is(connection, MAY_PROMOTE)) {
                throw new UserError("POSTGRES_USER may not promote this site's PostgreSQL. On the first site's primary,"
                        + " GRANT EXECUTE ON FUNCTION pg_promote to it. If that site is lost, run SELECT pg_promote()"
                        + " here as the superuser");
            }
            return OptionalLong.of(Sql.number(connection, LostRecords.LAST_EVENT));
        }
    }

    /** Promotes the replica unless it is already a primary. It must not be ahead of the nodes' take-over sequence. */
    public void promote(final long sequence) throws SQLException {
        try (Connection connection = database.getConnection()) {
            if (Sql.is(connection, IS_REPLICA) && Sql.number(connection, LostRecords.LAST_EVENT) > sequence) {
                throw new UserError("this site's PostgreSQL is ahead of the nodes: its standby was left out, or it"
                        + " did not follow through one. Restore a backup of it, then promote again");
            }
            if (Sql.is(connection, IS_REPLICA) && !Sql.is(connection, "SELECT pg_promote()")) {
                throw new UserError("PostgreSQL has not finished its promotion in a minute: promote again");
            }
        } catch (final SQLException ex) {
            if (NOT_PERMITTED.equals(ex.getSQLState())) {
                throw new UserError("POSTGRES_USER may not promote this site's PostgreSQL. As its superuser, run"
                        + " SELECT pg_promote(), then promote again");
            }
            throw ex;
        }
        try (Connection connection = database.getConnection()) {
            Sql.execute(connection, SKIP_ACCOUNTS);
        }
    }
}
