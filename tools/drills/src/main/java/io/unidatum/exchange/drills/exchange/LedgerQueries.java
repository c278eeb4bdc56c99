package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Queries the ledger database. Each query opens a new connection, because the server may have been killed. */
public final class LedgerQueries {
    private final RunningExchange exchange;

    public LedgerQueries(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    /** Returns the first column of the query's first row as a number. */
    public long number(final String sql) throws SQLException {
        return first(sql, row -> row.getLong(1));
    }

    /** Executes one or more statements and ignores their results. */
    public void execute(final String sql) throws SQLException {
        try (Connection connection = exchange.database();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the first column of the query's first row as text. */
    public String text(final String sql) throws SQLException {
        return first(sql, row -> row.getString(1));
    }

    /** Returns a map from the query's first column, which must be unique, to its second. */
    public Map<String, String> pairs(final String sql) throws SQLException {
        try (Connection connection = exchange.database();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            final Map<String, String> pairs = new HashMap<>();
            while (rows.next()) {
                if (pairs.put(rows.getString(1), rows.getString(2)) != null) {
                    throw new SQLException(rows.getString(1) + " comes twice: " + sql);
                }
            }
            return pairs;
        }
    }

    /** Returns the ledger's journal sequence, or 0 if the query fails. */
    public long sequence() {
        try {
            return number("SELECT sequence FROM journal_position WHERE consumer = 'ledger'");
        } catch (final SQLException ex) {
            return 0;
        }
    }

    /** Waits until the ledger reaches a sequence. */
    public void awaitSequence(final long sequence, final Duration atMost) {
        Await.until("the ledger reaches " + sequence, atMost, () -> sequence() >= sequence);
    }

    private <T> T first(final String sql, final Sql.Row<T> value) throws SQLException {
        try (Connection connection = exchange.database();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            if (!rows.next()) {
                throw new SQLException("no row: " + sql);
            }
            return value.read(rows);
        }
    }
}
