package io.unidatum.exchange.cli.settlement;

import io.unidatum.exchange.cli.settlement.AdoptionOrder.LostPayment;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

/** The books of before a restore, where they have been kept. */
public final class PreviousLedger {
    private static final String NO_SUCH_DATABASE = "3D000";
    private static final String ACCOUNT =
            "SELECT account_id FROM withdrawals WHERE withdrawal_id = ? AND address = ? AND amount = ?";

    private static final String LAST_IDS = "SELECT coalesce((SELECT max(order_id) FROM orders), 0),"
            + " coalesce((SELECT max(trade_id) FROM trades), 0),"
            + " coalesce((SELECT max(withdrawal_id) FROM withdrawals), 0)";

    private static final String SKIP =
            "SELECT setval('people.account_number', ?) FROM people.account_number WHERE last_value <= ?";

    private final DataSource database;

    /** Connects when asked; the database may not exist. */
    public PreviousLedger(final DataSource database) {
        this.database = database;
    }

    /**
     * What was given before the restore.
     *
     * @return the highest ids; none if there are no such books.
     * @throws SQLException if they cannot be read.
     */
    public LastIds lastIds() throws SQLException {
        return ask(LAST_IDS, row -> new LastIds(row.getLong(1), row.getLong(2), row.getLong(3)))
                .orElse(LastIds.NONE);
    }

    /**
     * Whose a withdrawal was.
     *
     * @return the account; empty if they do not know it, or there are no such books.
     * @throws SQLException if they cannot be read.
     */
    public Optional<Long> accountOf(final LostPayment payment) throws SQLException {
        return ask(ACCOUNT, row -> row.getLong(1), payment.withdrawalId(), payment.address(), payment.amount());
    }

    /**
     * Keeps new customers from getting the numbers of accounts that a restore has lost, and with them their deposit
     * addresses.
     *
     * @param restored the books of today.
     * @throws SQLException if they cannot be changed.
     */
    public void skipAccounts(final DataSource restored) throws SQLException {
        final long last = ask(
                        "SELECT coalesce(max(account_id), 0) FROM accounts WHERE account_id < "
                                + ReservedAccounts.FIRST_SUB_ACCOUNT,
                        row -> row.getLong(1))
                .orElse(0L);
        try (Connection connection = restored.getConnection()) {
            if (Sql.is(connection, "SELECT to_regclass('people.account_number') IS NOT NULL")) {
                Sql.number(connection, SKIP, last, last);
            }
        }
    }

    private <T> Optional<T> ask(final String sql, final Sql.Row<T> answer, final Object... values) throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Optional.ofNullable(Sql.find(connection, sql, answer, values));
        } catch (final SQLException ex) {
            if (NO_SUCH_DATABASE.equals(ex.getSQLState())) {
                return Optional.empty();
            }
            throw ex;
        }
    }
}
