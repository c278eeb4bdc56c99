package io.unidatum.exchange.drills.exchange;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Questions to the ledger in PostgreSQL. A connection a question, since the server may be killed in between. */
public final class Database {
    private final RunningExchange exchange;

    /** Creates it; connects when asked. */
    public Database(final RunningExchange exchange) {
        this.exchange = exchange;
    }

    /**
     * One number.
     *
     * @param sql that gives it in the first column of the first row.
     */
    public long number(final String sql) throws SQLException {
        return first(sql, row -> row.getLong(1));
    }

    /**
     * Something that has no answer.
     *
     * @param sql of one statement or several.
     */
    public void execute(final String sql) throws SQLException {
        try (Connection connection = exchange.database();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /**
     * A text.
     *
     * @param sql that gives it in the first column of the first row.
     */
    public String text(final String sql) throws SQLException {
        return first(sql, row -> row.getString(1));
    }

    /** First column to second column. */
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

    /** The journal sequence that the ledger has reached; 0 if the server does not answer. */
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
