package io.unidatum.exchange.ledger.archive;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A partition of a history table, with the SQL that divides its rows into archived and kept ones.
 *
 * <p>An order that was open at the end of a period is kept, with its list, fills and changes: the writer may still
 * update it, and later events can be replayed only from its full past. The set never changes once the period is over.
 *
 * @param table the table's name in {@code partition_plan}.
 * @param parent the table's current name, which the switch to the compact layout may have changed.
 * @param key the columns of the primary key, which are all integers.
 * @param bounds the {@code FOR VALUES} clause.
 * @param constraint the bounds as a condition.
 */
record Partition(
        String table,
        String parent,
        String name,
        String key,
        String options,
        boolean isAppendOnly,
        String bounds,
        String constraint) {
    /**
     * Selects a period's partitions. Those of orders come last, so that an order is restored only after its
     * fills.
     */
    private static final String OF_PERIOD = """
            SELECT table_name, name, key_columns, options, append_only, pg_get_expr(c.relpartbound, c.oid),
              pg_get_partition_constraintdef(c.oid), stored_table(table_name)
            FROM partitions JOIN partition_plan USING (table_name) LEFT JOIN pg_class c ON c.oid = to_regclass(name)
            WHERE to_time > ? AND to_time <= ?
            ORDER BY table_name IN ('orders', 'order_rows'), table_name, from_time""";

    private static final String KEPT_ORDERS = """
            DROP TABLE IF EXISTS pg_temp.kept_orders;
            CREATE TEMPORARY TABLE kept_orders (order_id bigint PRIMARY KEY);
            INSERT INTO kept_orders
            SELECT DISTINCT generate_series(coalesce(list_id, order_id), coalesce(list_id + list_size - 1, order_id))
            FROM orders WHERE created_at < ? AND (status <= 2 OR updated_at >= ?);
            ANALYZE kept_orders""";

    static List<Partition> of(final Connection connection, final ArchivePeriod period) throws SQLException {
        return Sql.list(connection, OF_PERIOD, Partition::read, period.from(), period.to());
    }

    private static Partition read(final ResultSet row) throws SQLException {
        if (row.getString(6) == null) {
            throw new ArchiveException("the partition " + row.getString(2) + " is not attached: attach it again");
        }
        return new Partition(
                row.getString(1),
                row.getString(8),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getBoolean(5),
                row.getString(6),
                row.getString(7));
    }

    /** Fills the temporary table that {@link #archivedRows} and {@link #keptRows} refer to. */
    static void findKeptOrders(final Connection connection, final ArchivePeriod period) throws SQLException {
        Sql.execute(connection, KEPT_ORDERS, period.to(), period.to());
    }

    /** Returns the FROM and WHERE clauses of all rows in a range of the key. A null bound is open. */
    String rows(final String afterKey, final String lastKey) {
        return " FROM " + name + " r WHERE "
                + (afterKey == null ? "true" : "(" + key + ") > (" + afterKey + ")")
                + (lastKey == null ? "" : " AND (" + key + ") <= (" + lastKey + ")");
    }

    /** Works like {@link #rows}, but selects only the rows that archiving removes from the database. */
    String archivedRows(final String afterKey, final String lastKey) {
        return rows(afterKey, lastKey)
                + orderColumns().stream()
                        .map(column ->
                                " AND NOT EXISTS (SELECT FROM kept_orders k WHERE k.order_id = r." + column + ")")
                        .collect(Collectors.joining());
    }

    /** Returns queries for the rows that stay in the database after archiving. Their results may overlap. */
    List<String> keptRows() {
        return orderColumns().stream()
                .map(column -> "SELECT * FROM " + name + " WHERE " + column + " IN (SELECT order_id FROM kept_orders)")
                .toList();
    }

    /** Returns the names of the columns, separated by commas. */
    String columns(final Connection connection) throws SQLException {
        return columnsOf(connection, name);
    }

    /** Returns the names of any table's columns, separated by commas. */
    static String columnsOf(final Connection connection, final String relation) throws SQLException {
        return Sql.find(
                connection,
                "SELECT string_agg(quote_ident(attname), ',' ORDER BY attnum) FROM pg_attribute"
                        + " WHERE attrelid = ?::regclass AND attnum > 0 AND NOT attisdropped",
                row -> row.getString(1),
                relation);
    }

    private List<String> orderColumns() {
        return switch (table) {
            case "ledger_entries" -> List.of();
            case "trades" -> List.of("maker_order_id", "taker_order_id");
            default -> List.of("order_id");
        };
    }
}
