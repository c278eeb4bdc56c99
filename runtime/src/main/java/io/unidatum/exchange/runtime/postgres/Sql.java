package io.unidatum.exchange.runtime.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Runs a statement with its values in one call. A value is whatever the driver's {@code setObject} takes, or an {@link
 * Instant}. PostgreSQL's arrays are {@code Long[]}, {@code Integer[]} and {@code String[]}; cast one that is the only
 * value to {@code Object}, or Java takes its elements for the values.
 */
public final class Sql {
    private Sql() {}

    /** Makes a value of a row. */
    @FunctionalInterface
    public interface Row<T> {
        /** Reads the row that the result is at. */
        T read(ResultSet row) throws SQLException;
    }

    /** Takes a row. */
    @FunctionalInterface
    public interface RowConsumer {
        /** Reads the row that the result is at. */
        void accept(ResultSet row) throws SQLException;
    }

    /** Changes rows, and returns how many. */
    public static int change(final Connection connection, final String sql, final Object... values)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, values)) {
            return statement.executeUpdate();
        }
    }

    /** Runs a statement whose result is of no interest. */
    public static void execute(final Connection connection, final String sql, final Object... values)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, values)) {
            statement.execute();
        }
    }

    /** Runs a statement for each item, with the values that the function gives, as one batch. */
    public static <T> void batch(
            final Connection connection, final String sql, final Iterable<T> items, final Function<T, Object[]> values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (final T item : items) {
                bind(statement, values.apply(item));
                statement.addBatch();
            }
            statement.executeBatch();
        }
    }

    /** Hands on the rows one by one. */
    public static void each(
            final Connection connection, final String sql, final RowConsumer consumer, final Object... values)
            throws SQLException {
        try (PreparedStatement statement = prepare(connection, sql, values);
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                consumer.accept(row);
            }
        }
    }

    /** All rows. */
    public static <T> List<T> list(
            final Connection connection, final String sql, final Row<T> row, final Object... values)
            throws SQLException {
        final List<T> rows = new ArrayList<>();
        each(connection, sql, result -> rows.add(row.read(result)), values);
        return rows;
    }

    /** The first row; null if there is none. */
    public static <T> T find(final Connection connection, final String sql, final Row<T> row, final Object... values)
            throws SQLException {
        final List<T> rows = list(connection, sql, row, values);
        return rows.isEmpty() ? null : rows.get(0);
    }

    /** The number in the first row; 0 if there is none. */
    public static long number(final Connection connection, final String sql, final Object... values)
            throws SQLException {
        final Long number = find(connection, sql, row -> row.getLong(1), values);
        return number == null ? 0 : number;
    }

    /** The truth value in the first row, which must be there. */
    public static boolean is(final Connection connection, final String sql, final Object... values)
            throws SQLException {
        return find(connection, sql, row -> row.getBoolean(1), values);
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
