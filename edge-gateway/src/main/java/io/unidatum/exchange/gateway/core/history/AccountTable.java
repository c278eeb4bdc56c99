package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * An unpartitioned table with an index on an account and an id. A range condition on a column that increases with the
 * id, such as a timestamp, is converted to an id range by binary search. This avoids scanning the account's other rows.
 */
public enum AccountTable {
    DEPOSITS("deposits", "account_id", "sequence", "credited_at"),
    WITHDRAWALS("withdrawals", "account_id", "withdrawal_id", "requested_at"),
    TRANSFERS("transfers", "master_account", "transfer_id", "transferred_at");

    private static final String FIRST_ID = """
            (WITH RECURSIVE search (low, high, wanted) AS (
              (SELECT 0::bigint, $id + 1, $value FROM $table WHERE $account = ANY (ARRAY[owner.id])
                ORDER BY $account DESC, $id DESC LIMIT 1)
              UNION ALL
              SELECT CASE WHEN probe.$column < wanted THEN probe.$id + 1 ELSE low END,
                CASE WHEN probe.$column < wanted THEN high ELSE low + (high - low) / 2 END, wanted
              FROM search CROSS JOIN LATERAL (
                SELECT $id, $column FROM $table WHERE $account = ANY (ARRAY[owner.id]) AND $id >= low + (high - low) / 2
                ORDER BY $account, $id LIMIT 1) probe
              WHERE low < high)
            SELECT low FROM search WHERE low >= high)""";

    private final String table;
    private final String account;
    private final String id;
    private final String time;

    AccountTable(final String table, final String account, final String id, final String time) {
        this.table = table;
        this.account = account;
        this.id = id;
        this.time = time;
    }

    /**
     * Returns an SQL subquery that converts the condition {@code column >= value} to a lower bound on the id. It
     * searches the rows of the account {@code owner.id}, which the enclosing query must define.
     */
    public String firstId(final String column, final String value) {
        return named(FIRST_ID).replace("$column", column).replace("$value", value);
    }

    /**
     * Creates a query for the accounts' rows in a span, with one extra row if there is a further page.
     *
     * @param columns the select list, in which {@code r} refers to this table and {@code a} to the assets table.
     */
    BoundQuery page(final Connection connection, final String columns, final List<Long> accounts, final Span span)
            throws SQLException {
        final String sql = "SELECT " + columns + " FROM unnest(?) AS owner (id) CROSS JOIN LATERAL ("
                + "SELECT * FROM $table WHERE $account = ANY (ARRAY[owner.id]) AND $id >= ? AND $id < ?"
                + (span.fromNs() > 0 ? " AND $id >= " + firstId(time, "?::timestamptz") : "")
                + (span.beforeNs() < Long.MAX_VALUE ? " AND $id < " + firstId(time, "?::timestamptz") : "")
                + " ORDER BY $account$way, $id$way LIMIT ?) r"
                + " JOIN assets a USING (asset_id) ORDER BY r.$id$way LIMIT ?";
        return new BoundQuery(connection, named(sql).replace("$way", span.oldestFirst() ? "" : " DESC"))
                .with(connection.createArrayOf("bigint", accounts.toArray()), span.fromId(), span.beforeId())
                .withTimes(span)
                .with(span.limit() + 1, span.limit() + 1);
    }

    private String named(final String sql) {
        return sql.replace("$table", table).replace("$account", account).replace("$id", id);
    }
}
