package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads ledger entries and their causes. Stateless. */
final class LedgerRows {
    /** The largest case is a self-trade, with two amounts and a fee on each side. */
    static final int MAX_OF_ONE_EVENT = 6;

    private static final LedgerEntry.Kind[] KINDS = LedgerEntry.Kind.values();

    /** Queries each asset separately, to match the index. */
    private static final String ENTRIES = """
            SELECT e.account_id, e.sequence, e.entry, a.name, e.amount, e.kind, e.booked_at,
          CASE WHEN e.kind = $transfer THEN (
            SELECT CASE WHEN e.amount < 0 THEN to_account ELSE from_account END
            FROM transfers WHERE transfer_id = e.sequence) END AS counter_account
            FROM unnest(?) AS owner (id) CROSS JOIN assets a CROSS JOIN LATERAL (
              SELECT * FROM ledger_entries
              WHERE account_id = owner.id AND asset_id = a.asset_id AND sequence >= ? AND sequence < ?$time
              ORDER BY sequence $order, entry LIMIT ?) e
            WHERE ?::text IS NULL OR a.name = ?
            ORDER BY e.sequence $order, e.entry LIMIT ?
            """;

    private static final String CAUSES = """
            WITH span AS (SELECT ?::bigint[] AS accounts, ?::bigint AS first, ?::bigint AS last)
            SELECT t.sequence, 'trade_id' AS id_field, t.trade_id::text AS id, i.symbol, NULL AS reason
            FROM (
              SELECT sequence, trade_id, instrument_id FROM trades
              WHERE maker_account = ANY (?) AND trade_id >= ? AND trade_id < ?
                    AND traded_at >= ? AND traded_at < ?
              UNION
              SELECT sequence, trade_id, instrument_id FROM trades
              WHERE taker_account = ANY (?) AND trade_id >= ? AND trade_id < ?
                    AND traded_at >= ? AND traded_at < ?) t
            JOIN instruments i USING (instrument_id) JOIN span ON t.sequence BETWEEN first AND last
            UNION ALL
            SELECT sequence, 'deposit_id', encode(deposit_id, 'hex'), NULL, NULL
            FROM deposits JOIN span ON account_id = ANY (accounts) AND sequence BETWEEN first AND last
            UNION ALL
            SELECT ended_sequence, 'withdrawal_id', withdrawal_id::text, NULL, NULL
            FROM withdrawals JOIN span ON account_id = ANY (accounts) AND ended_sequence BETWEEN first AND last
            UNION ALL
            SELECT sequence, NULL, NULL, NULL, details ->> 'reason'
            FROM admin_audit JOIN span ON account_id = ANY (accounts) AND sequence BETWEEN first AND last
            WHERE event = 'BalanceAdjusted'
            """;

    private LedgerRows() {}

    private record Row(
            long account,
            long sequence,
            int entry,
            String asset,
            long amount,
            int kind,
            long counterAccount,
            long timeNs) {}

    /** Creates a query for the accounts' entries in a span. Rows beyond the limit indicate a further page. */
    static History.SqlQuery<List<LedgerEntry>> of(final List<Long> accounts, final String asset, final Span span) {
        return new AppendOnlyQuery<>(
                span,
                MAX_OF_ONE_EVENT,
                connection -> read(connection, connection.createArrayOf("bigint", accounts.toArray()), asset, span));
    }

    private static List<LedgerEntry> read(
            final Connection connection, final Array accounts, final String asset, final Span requested)
            throws SQLException {
        final List<Row> rows =
                rows(connection, accounts, asset, TimedTable.LEDGER_ENTRIES.bounded(connection, requested));
        if (rows.isEmpty()) {
            return List.of();
        }
        final Map<Long, LedgerEntry.Cause> causes = causes(connection, accounts, rows);
        return rows.stream()
                .map(row -> new LedgerEntry(
                        row.account(),
                        row.sequence(),
                        row.entry(),
                        row.asset(),
                        row.amount(),
                        KINDS[row.kind() - 1],
                        KINDS[row.kind() - 1] == LedgerEntry.Kind.TRANSFER
                                ? new LedgerEntry.Cause("transfer_id", Long.toString(row.sequence()), null, null)
                                : causes.getOrDefault(row.sequence(), LedgerEntry.Cause.UNKNOWN),
                        row.counterAccount(),
                        row.timeNs()))
                .toList();
    }

    private static List<Row> rows(
            final Connection connection, final Array accounts, final String asset, final Span span)
            throws SQLException {
        final String sql = ENTRIES.replace("$transfer", Integer.toString(LedgerEntry.Kind.TRANSFER.ordinal() + 1))
                .replace("$order", span.oldestFirst() ? "" : "DESC")
                .replace("$time", TimeBounds.condition("booked_at", span));
        final int limit = span.limit() + MAX_OF_ONE_EVENT;
        return new Query(connection, sql)
                .with(accounts, span.fromId(), span.beforeId())
                .withTimes(span)
                .with(limit, asset, asset, limit)
                .list(rows -> new Row(
                        rows.getLong("account_id"),
                        rows.getLong("sequence"),
                        rows.getInt("entry"),
                        rows.getString("name"),
                        rows.getLong("amount"),
                        rows.getInt("kind"),
                        rows.getLong("counter_account"),
                        OrderRows.epochNs(rows, "booked_at")));
    }

    private static Map<Long, LedgerEntry.Cause> causes(
            final Connection connection, final Array accounts, final List<Row> rows) throws SQLException {
        final Row one = rows.get(0);
        final Row other = rows.get(rows.size() - 1);
        final Span trades = TimedTable.TRADES.bounded(
                connection,
                Span.newest(0)
                        .during(
                                Math.min(one.timeNs(), other.timeNs()),
                                Math.max(one.timeNs(), other.timeNs()) + TimeBounds.NS_PER_US));
        final Map<Long, LedgerEntry.Cause> causes = new HashMap<>();
        final Query query = new Query(connection, CAUSES)
                .with(accounts, Math.min(one.sequence(), other.sequence()), Math.max(one.sequence(), other.sequence()));
        for (int side = 0; side < 2; side++) {
            query.with(accounts, trades.fromId(), trades.beforeId()).withTimes(trades);
        }
        query.each(found -> causes.put(
                found.getLong("sequence"),
                new LedgerEntry.Cause(
                        found.getString("id_field"),
                        found.getString("id"),
                        found.getString("symbol"),
                        found.getString("reason"))));
        return causes;
    }
}
