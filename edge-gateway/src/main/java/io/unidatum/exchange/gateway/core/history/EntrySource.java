package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The places that hold an account's ledger entries, and the queries that add them up. Each is written to force the
 * account's index; see {@link TradeRows}.
 */
enum EntrySource {
    STORED("""
            CROSS JOIN assets a CROSS JOIN LATERAL (
              SELECT sequence AS id, amount FROM stored_entries
              WHERE account_id = ANY (ARRAY[owner.id]) AND asset_id = a.asset_id AND sequence >= ? AND sequence < ?$time
              ORDER BY account_id, sequence $rows) r""", "booked_at", "(SELECT a.asset_id, r.amount)"),
    MAKER(
            trades("maker_account = ANY (ARRAY[owner.id])", "maker_account, trade_id"),
            "traded_at",
            derived("entries_of_side(taker_side = 2, quantity, notional, maker_fee, 0, base_asset, quote_asset)")),
    TAKER(
            trades("taker_account = ANY (ARRAY[owner.id])", "taker_account, trade_id"),
            "traded_at",
            derived("entries_of_side(taker_side = 1, quantity, notional, taker_fee, 0, base_asset, quote_asset)")),
    FEES(
            trades("owner.id = " + ReservedAccounts.FEES, "trade_id"),
            "traded_at",
            derived("entries_of_fees(notional, maker_fee, taker_fee, quote_asset)"));

    private final String rows;
    private final String timeColumn;
    private final String entries;

    EntrySource(final String rows, final String timeColumn, final String entries) {
        this.rows = " FROM unnest(?) AS owner (id) " + rows;
        this.timeColumn = timeColumn;
        this.entries = entries;
    }

    private static String trades(final String condition, final String order) {
        return "CROSS JOIN LATERAL (SELECT trade_id AS id, * FROM booked_trades WHERE " + condition
                + " AND trade_id >= ? AND trade_id < ?$time ORDER BY " + order + " $rows) r";
    }

    /** The limit keeps the planner from scanning all markets for each trade. */
    private static String derived(final String function) {
        return "(SELECT asset_id, amount FROM (SELECT base_asset, quote_asset FROM instruments"
                + " WHERE instrument_id = r.instrument_id LIMIT 1) i, " + function + ")";
    }

    /** Returns the first part of a span, cut so that no index range has much more than {@code count} rows in it. */
    Span head(final Connection connection, final List<Long> accounts, final Span span, final int count)
            throws SQLException {
        final long lastId = query(connection, "SELECT min(r.id)" + rows, "OFFSET " + count + " LIMIT 1", accounts, span)
                .first(row -> row.getLong(1), 0L);
        return lastId == 0 ? span : span.before(lastId + 1);
    }

    /** Adds the accounts' entries in a span to the totals, multiplied by a sign. */
    void add(
            final Connection connection,
            final List<Long> accounts,
            final Span span,
            final int sign,
            final Totals totals)
            throws SQLException {
        final String sql = "SELECT owner.id, (SELECT name FROM assets WHERE asset_id = e.asset_id), sum(e.amount)"
                + rows + " CROSS JOIN LATERAL " + entries + " e GROUP BY owner.id, e.asset_id";
        query(connection, sql, "", accounts, span)
                .each(row -> totals.add(
                        row.getLong(1),
                        row.getString(2),
                        sign * row.getBigDecimal(3).longValue()));
    }

    private BoundQuery query(
            final Connection connection,
            final String sql,
            final String wanted,
            final List<Long> accounts,
            final Span span)
            throws SQLException {
        return new BoundQuery(
                        connection,
                        sql.replace("$time", TimeBounds.condition(timeColumn, span))
                                .replace("$rows", wanted))
                .with(connection.createArrayOf("bigint", accounts.toArray()), span.fromId(), span.beforeId())
                .withTimes(span);
    }
}
