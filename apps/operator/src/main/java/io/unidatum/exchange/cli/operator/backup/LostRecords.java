package io.unidatum.exchange.cli.operator.backup;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.StringJoiner;
import javax.sql.DataSource;

/**
 * Lists the records in PostgreSQL after a given sequence. An exchange restored to that sequence has lost them, although
 * third parties may have acted on them. All queries run in one read-only transaction. Not thread safe.
 */
public final class LostRecords {
    private static final String POSITION = "SELECT coalesce(max(sequence), 0) FROM journal_position";

    /** The last event that the database depends on. Settlement can be ahead of the ledger's position. */
    static final String LAST_EVENT = "SELECT greatest((" + POSITION + "), (SELECT journal_sequence"
            + " FROM settlement_batches WHERE trades > 0 ORDER BY last_trade_id DESC LIMIT 1))";

    /** Newer columns are read as JSON, because the database of an earlier release lacks them. */
    private static final Section[] SECTIONS = {
        new Section(
                "Orders accepted, or changed, after it",
                "SELECT order_id, account_id, client_order_id, symbol, side, order_type, price, quantity,"
                        + " filled_quantity, status, accepted_sequence, last_sequence FROM orders_decimal"
                        + " WHERE last_sequence > ? ORDER BY last_sequence"),
        new Section(
                "Trades",
                "SELECT trade_id, symbol, price, quantity, taker_side, maker_order_id, taker_order_id, maker_account,"
                        + " taker_account, sequence, traded_at FROM trades_decimal WHERE sequence > ?"
                        + " ORDER BY sequence"),
        new Section(
                "Deposits credited",
                "SELECT encode(d.deposit_id, 'hex') AS deposit, d.account_id, a.name AS asset,"
                        + " decimal8(d.amount) AS amount, d.sequence, d.credited_at,"
                        + " to_jsonb(d) ->> 'reference' AS reference FROM deposits d"
                        + " JOIN assets a USING (asset_id) WHERE d.sequence > ? ORDER BY d.sequence"),
        new Section(
                "Withdrawals requested, or ended",
                "SELECT w.withdrawal_id, w.account_id, a.name AS asset, decimal8(w.amount) AS amount, w.address,"
                        + " withdrawal_state_name(w.state) AS state, encode(w.transaction_id, 'hex') AS transaction,"
                        + " w.requested_sequence, w.ended_sequence, to_jsonb(w) ->> 'beneficiary' AS beneficiary,"
                        + " to_jsonb(w) ->> 'reference' AS reference FROM withdrawals w JOIN assets a USING (asset_id)"
                        + " WHERE greatest(w.requested_sequence, coalesce(w.ended_sequence, 0)) > ?"
                        + " ORDER BY w.requested_sequence"),
        new Section(
                "Changes of balances, summed",
                "SELECT account_id, counter_account, asset, sum(amount) AS change, count(*) AS entries,"
                        + " max(sequence) AS last_sequence FROM ledger_entries_decimal WHERE sequence > ?"
                        + " GROUP BY account_id, counter_account, asset HAVING sum(amount) <> 0"
                        + " ORDER BY account_id, asset"),
        new Section("Operators' changes", "SELECT * FROM admin_audit WHERE sequence > ? ORDER BY sequence"),
    };

    private final DataSource database;
    private final PrintWriter out;

    public LostRecords(final DataSource database, final PrintWriter out) {
        this.database = database;
        this.out = out;
    }

    private record Section(String title, String query) {}

    /**
     * Prints one line per record.
     *
     * @param sequence the sequence of the restored exchange's last event.
     * @return the number of records; at least 1 if the database is ahead, or if it lags and so proves nothing.
     * @throws SQLException on a database error.
     */
    public long print(final long sequence) throws SQLException {
        try (Connection connection = database.getConnection()) {
            connection.setAutoCommit(false);
            connection.setReadOnly(true);
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            final long stored = Sql.number(connection, POSITION);
            if (stored < sequence) {
                out.println("PostgreSQL is at sequence " + stored + ", behind " + sequence
                        + ": it cannot show what is lost");
                printJournalAdvice(sequence);
                return 1;
            }
            if (stored == sequence && Sql.number(connection, LAST_EVENT) > sequence) {
                out.println("PostgreSQL is at sequence " + stored + ", but settlement has seen later events, which"
                        + " the ledger cannot show");
                printJournalAdvice(sequence);
                return 1;
            }
            if (stored == sequence) {
                out.println(
                        "PostgreSQL is at sequence " + stored + ", not beyond " + sequence + ": nothing is lost there");
                printJournalAdvice(sequence);
                return 0;
            }
            out.println("PostgreSQL is at sequence " + stored + ", " + (stored - sequence) + " events beyond "
                    + sequence + ":");
            long count = 0;
            for (final Section section : SECTIONS) {
                count += print(connection, section, sequence);
            }
            return Math.max(1, count);
        }
    }

    private void printJournalAdvice(final long sequence) {
        out.println("Later events are only in the old nodes' folders: exchange journal dump --member NUMBER"
                + " --node-dir FOLDER --after " + sequence);
    }

    private long print(final Connection connection, final Section section, final long sequence) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(section.query())) {
            statement.setFetchSize(1_000);
            statement.setLong(1, sequence);
            out.println();
            out.println(section.title() + ":");
            long count = 0;
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    count++;
                    out.println("  " + line(rows));
                }
            }
            out.println("  " + count + (count == 1 ? " row" : " rows"));
            return count;
        }
    }

    private static String line(final ResultSet rows) throws SQLException {
        final ResultSetMetaData columns = rows.getMetaData();
        final StringJoiner line = new StringJoiner(" ");
        for (int i = 1; i <= columns.getColumnCount(); i++) {
            final String value = rows.getString(i);
            if (value != null && !value.isEmpty()) {
                line.add(columns.getColumnLabel(i) + "=" + value);
            }
        }
        return line.toString();
    }
}
