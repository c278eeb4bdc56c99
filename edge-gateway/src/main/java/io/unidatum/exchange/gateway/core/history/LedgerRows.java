package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads ledger entries and their causes. Stateless. */
public final class LedgerRows {
    /** The maximum number of entries per event. A self-trade has the most, with two amounts and a fee on each side. */
    static final int MAX_OF_ONE_EVENT = 6;

    private static final LedgerEntry.Kind[] KINDS = LedgerEntry.Kind.values();

    /** Queries each asset separately, in the form that forces use of the account index; see {@link TradeRows}. */
    private static final String ENTRIES = """
            SELECT e.account_id, e.sequence, e.entry, a.name, e.amount, e.kind, e.booked_at,
          CASE WHEN e.kind = $transfer THEN (
            SELECT CASE WHEN e.amount < 0 THEN to_account ELSE from_account END
            FROM transfers WHERE transfer_id = e.sequence) END AS counter_account
            FROM unnest(?) AS owner (id) CROSS JOIN assets a CROSS JOIN LATERAL (
              SELECT * FROM ledger_entries
              WHERE account_id = ANY (ARRAY[owner.id]) AND asset_id = a.asset_id AND sequence >= ? AND sequence < ?$time
              ORDER BY account_id $order, sequence $order LIMIT ?) e
            WHERE ?::text IS NULL OR a.name = ?
            ORDER BY e.sequence $order, e.entry LIMIT ?
            """;

    private static final String CAUSES = """
            SELECT t.sequence, 'trade_id' AS id_field, t.trade_id::text AS id, i.symbol, NULL AS reason
            FROM ($trades) t JOIN instruments i USING (instrument_id)
            UNION ALL
            SELECT e.sequence, cause.* FROM unnest(?, ?) AS e (account_id, sequence) CROSS JOIN LATERAL (
              SELECT 'deposit_id', encode(deposit_id, 'hex'), NULL, NULL
              FROM deposits WHERE account_id = e.account_id AND sequence = e.sequence
              UNION ALL
              SELECT 'withdrawal_id', withdrawal_id::text, NULL, NULL
              FROM withdrawals WHERE account_id = e.account_id AND ended_sequence = e.sequence
              UNION ALL
              SELECT NULL, NULL, NULL, details ->> 'reason'
              FROM admin_audit WHERE account_id = e.account_id AND sequence = e.sequence AND event = 'BalanceAdjusted'
              LIMIT 1) cause
            """;

    private static final String ALL_TRADES = """
            SELECT sequence, trade_id, instrument_id FROM trades
            WHERE $role_account = ANY (?) AND trade_id >= ? AND trade_id < ? AND traded_at >= ? AND traded_at < ?
            """;

    /**
     * Selects trades only in the markets of one asset. A page for a rarely traded asset may span years, so reading the
     * account's other trades would be slow.
     */
    private static final String TRADES_OF_ASSET = """
            SELECT t.* FROM unnest(?) AS owner (id) CROSS JOIN instruments m CROSS JOIN LATERAL (
              SELECT sequence, trade_id, instrument_id FROM trades
              WHERE $role_account = owner.id AND instrument_id = m.instrument_id
                AND trade_id >= ? AND trade_id < ? AND traded_at >= ? AND traded_at < ?
              ORDER BY trade_id NULLS FIRST) t
            WHERE (SELECT asset_id FROM assets WHERE name = ?) IN (m.base_asset, m.quote_asset)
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
    public static History.SqlQuery<List<LedgerEntry>> of(
            final List<Long> accounts, final String asset, final Span span) {
        return new AppendOnlyQuery<>(
                span,
                MAX_OF_ONE_EVENT,
                connection -> read(connection, connection.createArrayOf("bigint", accounts.toArray()), asset, span));
    }

    private static List<LedgerEntry> read(
            final Connection connection, final Array accounts, final String asset, final Span requested)
            throws SQLException {
        final List<Row> rows = MergedRanges.read(
                TimedTable.LEDGER_ENTRIES.bounded(connection, requested),
                requested.limit() + MAX_OF_ONE_EVENT,
                Row::sequence,
                (span, rowsPerRange) -> rows(connection, accounts, asset, span, rowsPerRange));
        if (rows.isEmpty()) {
            return List.of();
        }
        final Map<Long, LedgerEntry.Cause> causes = causes(connection, asset, rows);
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
            final Connection connection,
            final Array accounts,
            final String asset,
            final Span span,
            final int rowsPerRange)
            throws SQLException {
        final String sql = ENTRIES.replace("$transfer", Integer.toString(LedgerEntry.Kind.TRANSFER.ordinal() + 1))
                .replace("$order", span.oldestFirst() ? "" : "DESC")
                .replace("$time", TimeBounds.condition("booked_at", span));
        final int limit = span.limit() + MAX_OF_ONE_EVENT;
        return new Query(connection, sql)
                .with(accounts, span.fromId(), span.beforeId())
                .withTimes(span)
                .with(rowsPerRange, asset, asset, limit)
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
            final Connection connection, final String asset, final List<Row> rows) throws SQLException {
        final Row one = rows.get(0);
        final Row other = rows.get(rows.size() - 1);
        final Span trades = TimedTable.TRADES.bounded(
                connection,
                Span.newest(0)
                        .during(
                                Math.min(one.timeNs(), other.timeNs()),
                                Math.max(one.timeNs(), other.timeNs()) + TimeBounds.NS_PER_US));
        final Map<Long, LedgerEntry.Cause> causes = new HashMap<>();
        final boolean byMarket = asset != null && LedgerSchema.hasMarketIndexes(connection);
        final String side = byMarket ? TRADES_OF_ASSET : ALL_TRADES;
        final String sides = side.replace("$role", "maker") + "UNION " + side.replace("$role", "taker");
        final Array accounts = connection.createArrayOf(
                "bigint", rows.stream().map(Row::account).distinct().toArray());
        final Query query = new Query(connection, CAUSES.replace("$trades", sides));
        for (int role = 0; role < 2; role++) {
            query.with(accounts, trades.fromId(), trades.beforeId())
                    .withTimes(trades)
                    .withIf(byMarket, asset);
        }
        query.with(
                connection.createArrayOf(
                        "bigint", rows.stream().map(Row::account).toArray()),
                connection.createArrayOf(
                        "bigint", rows.stream().map(Row::sequence).toArray()));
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
