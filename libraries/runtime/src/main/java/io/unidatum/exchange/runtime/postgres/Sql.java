package io.unidatum.exchange.runtime.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.postgresql.util.PSQLWarning;

/**
 * Helpers that prepare, bind and execute a statement in one call. A parameter may be an {@link Instant} or any type
 * that the driver's {@code setObject} accepts. Pass PostgreSQL arrays as {@code Long[]}, {@code Integer[]} or
 * {@code String[]}. If an array is the only parameter, cast it to {@code Object} to prevent varargs expansion.
 */
public final class Sql {
    private static final String TRANSACTION_RESOLUTION_UNKNOWN = "08007";
    private static final int STREAMED_ROWS = 1_000;

    private Sql() {}

    /** Maps a row to a value. */
    @FunctionalInterface
    public interface Row<T> {
        /** Reads the result set's current row. */
        T read(ResultSet row) throws SQLException;
    }

    /** Consumes the rows of a query. */
    @FunctionalInterface
    public interface RowConsumer {
        /** Reads the result set's current row. */
        void accept(ResultSet row) throws SQLException;
    }

    /** Executes an INSERT, UPDATE or DELETE and returns the number of affected rows. */
    public static int change(final Connection connection, final String sql, final Object... values)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, values)) {
            final int rows = statement.executeUpdate();
            requireReplicated(statement.getWarnings());
            return rows;
        }
    }

    /** Executes a statement and discards its result. */
    public static void execute(final Connection connection, final String sql, final Object... values)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, values)) {
            statement.execute();
            requireReplicated(statement.getWarnings());
        }
    }

    /** Executes a statement as a batch, with one set of parameters per item. */
    public static <T> void batch(
            final Connection connection, final String sql, final Iterable<T> items, final Function<T, Object[]> values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (final T item : items) {
                bind(statement, values.apply(item));
                statement.addBatch();
            }
            statement.executeBatch();
            requireReplicated(statement.getWarnings());
        }
    }

    /** Runs a query and passes each row to the consumer. */
    public static void each(
            final Connection connection, final String sql, final RowConsumer consumer, final Object... values)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, values)) {
            read(statement, consumer);
        }
    }

    /** Works like {@link #each}, but holds few rows in memory. The connection must not be in auto-commit mode. */
    public static void stream(
            final Connection connection, final String sql, final RowConsumer consumer, final Object... values)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, values)) {
            statement.setFetchSize(STREAMED_ROWS);
            read(statement, consumer);
        }
    }

    /** Runs a query and returns all mapped rows. */
    public static <T> List<T> list(
            final Connection connection, final String sql, final Row<T> row, final Object... values)
            throws SQLException {
        final List<T> rows = new ArrayList<>();
        each(connection, sql, result -> rows.add(row.read(result)), values);
        return rows;
    }

    /** Runs a query and returns the first mapped row, or null if there is none. */
    public static <T> T find(final Connection connection, final String sql, final Row<T> row, final Object... values)
            throws SQLException {
        final List<T> rows = list(connection, sql, row, values);
        return rows.isEmpty() ? null : rows.get(0);
    }

    /** Returns the first column of the first row as a long, or 0 if there is no row. */
    public static long number(final Connection connection, final String sql, final Object... values)
            throws SQLException {
        final Long number = find(connection, sql, row -> row.getLong(1), values);
        return number == null ? 0 : number;
    }

    /** Returns the first column of the first row as a boolean. The query must return a row. */
    public static boolean is(final Connection connection, final String sql, final Object... values)
            throws SQLException {
        return find(connection, sql, row -> row.getBoolean(1), values);
    }

    /** Commits a transaction, and fails unless it is as durable as the server's configuration promises. */
    public static void commit(final Connection connection) throws SQLException {
        connection.clearWarnings();
        connection.commit();
        requireReplicated(connection.getWarnings());
    }

    /**
     * If the wait for a synchronous standby is cancelled, PostgreSQL reports success with a mere warning, although a
     * failover can lose the transaction. The warning is recognised by its origin, because its text may be translated.
     */
    private static void requireReplicated(final SQLWarning first) throws SQLException {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (warning instanceof PSQLWarning notice
                    && "SyncRepWaitForLSN".equals(notice.getServerErrorMessage().getRoutine())) {
                throw new SQLException(
                        "the commit may not have reached a standby", TRANSACTION_RESOLUTION_UNKNOWN, warning);
            }
        }
    }

    private static void read(final PreparedStatement statement, final RowConsumer consumer) throws SQLException {
        try (ResultSet row = statement.executeQuery()) {
            requireReplicated(statement.getWarnings());
            while (row.next()) {
                consumer.accept(row);
            }
        }
    }

    private static PreparedStatement prepare(final Connection connection, final String sql, final Object... values)
            throws SQLException {
        final PreparedStatement statement = connection.prepareStatement(sql);
        bind(statement, values);
        return statement;
    }

    private static void bind(final PreparedStatement statement, final Object[] values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            final Object value = values[i];
            statement.setObject(
                    i + 1, value instanceof Instant time ? OffsetDateTime.ofInstant(time, ZoneOffset.UTC) : value);
        }
    }
}
