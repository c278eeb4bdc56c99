package io.unidatum.exchange.cli.operator.recovery.losses;

import io.unidatum.exchange.cli.operator.recovery.losses.AdoptionRequest.LostPayment;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import javax.sql.DataSource;

/** Reads the ledger database from before a restore, if it was kept. */
public final class PreviousLedger {
    private static final String NO_SUCH_DATABASE = "3D000";
    private static final String ACCOUNT =
            "SELECT account_id FROM withdrawals WHERE withdrawal_id = ? AND address = ? AND amount = ?";

    private static final String LAST_IDS = "SELECT coalesce((SELECT max(order_id) FROM orders), 0),"
            + " coalesce((SELECT max(trade_id) FROM trades), 0),"
            + " coalesce((SELECT max(withdrawal_id) FROM withdrawals), 0)";

    /** Settlement can be ahead of the ledger, and has put the ids of its trades into Merkle roots on chain. */
    static final String LAST_SETTLED_TRADE = "SELECT last_trade_id FROM settlement_control"
            + " WHERE last_trade_id > (SELECT coalesce(max(trade_id), 0) FROM trades)";

    private static final String HAS_SETTLEMENT = "SELECT to_regclass('settlement_control') IS NOT NULL";
    private static final String HAS_ARCHIVE = "SELECT to_regclass('archive_periods') IS NOT NULL";
    private static final String LAST_IDS_WITH_ARCHIVE = "SELECT max(orders), max(trades), max(withdrawals) FROM ("
            + LAST_IDS + " UNION ALL SELECT last_order_id, last_trade_id, 0 FROM archive_periods)"
            + " ids (orders, trades, withdrawals)";

    private static final String SKIP =
            "SELECT setval('people.account_number', ?) FROM people.account_number WHERE last_value <= ?";
    private static final String SAVED_TABLES = """
            BEGIN;
            SET LOCAL ROLE pg_database_owner;
            CREATE TABLE IF NOT EXISTS orders (order_id bigint);
            CREATE TABLE IF NOT EXISTS trades (trade_id bigint);
            CREATE TABLE IF NOT EXISTS accounts (account_id bigint);
            CREATE TABLE IF NOT EXISTS withdrawals
                (withdrawal_id bigint, account_id bigint, address text, amount bigint);
            INSERT INTO orders VALUES (%s);
            INSERT INTO trades VALUES (%s);
            INSERT INTO accounts VALUES (%s);
            """;
    private static final String SAVED_WITHDRAWALS = """
            SELECT format('INSERT INTO withdrawals VALUES (%L, %L, %L, %L);',
                withdrawal_id, account_id, address, amount)
            FROM withdrawals""";
    private static final int FETCH_SIZE = 1_000;

    private final DataSource database;

    /** Creates an instance that connects on demand. The database need not exist. */
    public PreviousLedger(final DataSource database) {
        this.database = database;
    }

    /**
     * Returns the highest ids assigned before the restore, or {@link LastIds#NONE} if the database does not exist.
     *
     * @throws SQLException on a database error.
     */
    public LastIds lastIds() throws SQLException {
        final boolean hasArchive = query(HAS_ARCHIVE, row -> row.getBoolean(1)).orElse(false);
        final long settled = query(HAS_SETTLEMENT, row -> row.getBoolean(1)).orElse(false)
                ? query(LAST_SETTLED_TRADE, row -> row.getLong(1)).orElse(0L)
                : 0;
        return query(
                        hasArchive ? LAST_IDS_WITH_ARCHIVE : LAST_IDS,
                        row -> new LastIds(row.getLong(1), Math.max(row.getLong(2), settled), row.getLong(3)))
                .orElse(LastIds.NONE);
    }

    /**
     * Returns the account that requested a withdrawal, or empty if the withdrawal or the database does not exist.
     *
     * @throws SQLException on a database error.
     */
    public Optional<Long> accountOf(final LostPayment payment) throws SQLException {
        return query(ACCOUNT, row -> row.getLong(1), payment.withdrawalId(), payment.address(), payment.amount());
    }

    /**
     * Advances the account number sequence, so that new customers do not inherit the numbers and deposit addresses of
     * accounts lost in a restore.
     *
     * @param restored the restored database.
     * @throws SQLException on a database error.
     */
    public void skipAccounts(final DataSource restored) throws SQLException {
        final long last = lastAccount();
        try (Connection connection = restored.getConnection()) {
            if (Sql.is(connection, "SELECT to_regclass('people.account_number') IS NOT NULL")) {
                Sql.number(connection, SKIP, last, last);
            }
        }
    }

    /**
     * Writes SQL that fills an empty database with everything that this class reads. A physical restore replaces the
     * whole server, so the ledger itself cannot be kept under another name. The scripts of several restores can be
     * loaded into one database, since each may know ids and withdrawals that the others lack. The script also has the
     * extract of a {@link ReplacedDatabase}.
     *
     * @param after the sequence up to which the backup has the changes.
     */
    public void save(final PrintWriter script, final long after) throws SQLException {
        try (Connection connection = database.getConnection()) {
            final LastIds ids = lastIds();
            script.print(SAVED_TABLES.formatted(ids.order(), ids.trade(), lastAccount()));
            connection.setAutoCommit(false);
            try (Statement statement = connection.createStatement()) {
                statement.setFetchSize(FETCH_SIZE);
                final ResultSet rows = statement.executeQuery(SAVED_WITHDRAWALS);
                while (rows.next()) {
                    script.println(rows.getString(1));
                }
            }
            ReplacedDatabase.save(connection, after, script);
            script.println("COMMIT;");
        }
    }

    /** Writes that script into a file. */
    public void save(final Path file, final long after) throws IOException, SQLException {
        try (PrintWriter script = new PrintWriter(Files.newBufferedWriter(file))) {
            save(script, after);
            if (script.checkError()) {
                throw new IOException(file + " cannot be written");
            }
        }
    }

    /**
     * Writes that script if the database can be read, and adds the note that some lost changes are not in it.
     *
     * @return the reason why the database cannot be read, if there is one.
     */
    public Optional<SQLException> saveIncomplete(final Path file, final long after) throws IOException {
        try {
            save(file, after);
        } catch (final SQLException ex) {
            Files.writeString(file, SAVED_TABLES.formatted(0, 0, 0) + "COMMIT;\n" + UnreadChanges.note());
            return Optional.of(ex);
        }
        Files.writeString(file, UnreadChanges.note(), StandardOpenOption.APPEND);
        return Optional.empty();
    }

    private long lastAccount() throws SQLException {
        return query(
                        "SELECT coalesce(max(account_id), 0) FROM accounts WHERE account_id < "
                                + ReservedAccounts.FIRST_SUB_ACCOUNT,
                        row -> row.getLong(1))
                .orElse(0L);
    }

    private <T> Optional<T> query(final String sql, final Sql.Row<T> mapper, final Object... values)
            throws SQLException {
        try (Connection connection = database.getConnection()) {
            return Optional.ofNullable(Sql.find(connection, sql, mapper, values));
        } catch (final SQLException ex) {
            if (NO_SUCH_DATABASE.equals(ex.getSQLState())) {
                return Optional.empty();
            }
            throw ex;
        }
    }
}
