package io.unidatum.exchange.ledger.rows;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.agrona.collections.LongArrayList;
import org.postgresql.PGConnection;

/**
 * Sends rows as one bigint array per column to a statement that unnests them, which takes a single round trip and a
 * single plan. Not thread safe.
 */
final class ColumnArrays {
    private final String sql;
    private final LongArrayList[] columns;
    private int rows;

    /** Creates empty arrays for a statement that has one parameter per column. */
    ColumnArrays(final int columns, final String sql) {
        this.sql = sql;
        this.columns = new LongArrayList[columns];
        for (int i = 0; i < columns; i++) {
            this.columns[i] = new LongArrayList();
        }
    }

    void add(final long... values) {
        if (values.length != columns.length) {
            throw new IllegalArgumentException(values.length + " values for " + columns.length + " columns");
        }
        for (int i = 0; i < values.length; i++) {
            columns[i].addLong(values[i]);
        }
        rows++;
    }

    void clear() {
        for (final LongArrayList column : columns) {
            column.clear();
        }
        rows = 0;
    }

    /**
     * Runs the statement over all rows, if there are any.
     *
     * @throws SQLException if PostgreSQL refuses it or cannot be reached.
     * @throws LedgerFault if the update count differs from the number of rows.
     */
    void execute(final Connection connection, final long... more) throws SQLException {
        if (rows == 0) {
            return;
        }
        final PGConnection postgres = connection.unwrap(PGConnection.class);
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < columns.length; i++) {
                statement.setArray(i + 1, postgres.createArrayOf("int8", columns[i].toLongArray()));
            }
            for (int i = 0; i < more.length; i++) {
                statement.setLong(columns.length + i + 1, more[i]);
            }
            final int changed = statement.executeUpdate();
            if (changed != rows) {
                throw new LedgerFault("The database is damaged: " + rows + " rows should have changed but " + changed
                        + " did. Restore the database, or empty it, so that it is filled again from the "
                        + "journal. Statement: " + sql);
            }
        }
    }
}
