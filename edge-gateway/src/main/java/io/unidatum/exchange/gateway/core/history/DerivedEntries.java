package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * The ledger entries that the compact layout derives from trades, as of one commit of the ledger. Immutable.
 *
 * @param sequence the ledger's position.
 * @param firstTrade the first trade whose entries are derived, or 0 while all entries are stored.
 */
record DerivedEntries(long sequence, long firstTrade, long lastTrade) {
    private static final String POSITION =
            "SELECT sequence, first_trade_id FROM journal_position, ledger_layout WHERE consumer = 'ledger'";

    private static final String LAST_TRADE =
            "SELECT trade_id FROM trades WHERE sequence <= ?$partitions ORDER BY trade_id DESC LIMIT 1";

    /**
     * The times only select the partitions. The limit keeps the planner from scanning all markets for each trade. The
     * assets' names are read once into a map, because a join would let it derive each trade's entries for every asset.
     */
    static final String ENTRIES = """
            WITH known AS MATERIALIZED (SELECT jsonb_object_agg(asset_id, name) AS names FROM assets)
            SELECT e.account_id, t.sequence, e.entry, known.names ->> e.asset_id::text AS name, e.amount, e.kind,
              t.traded_at, t.trade_id, i.symbol, ARRAY[t.maker_account, t.taker_account] && ? AS is_party
            FROM known, trades t
              CROSS JOIN LATERAL (SELECT * FROM instruments WHERE instrument_id = t.instrument_id LIMIT 1) i
              CROSS JOIN LATERAL entries_of_trade(t, i.base_asset, i.quote_asset) e
            WHERE t.trade_id = ANY (?) AND t.traded_at BETWEEN ? AND ? AND e.account_id = ANY (?)
              AND coalesce(known.names ->> e.asset_id::text = ?, true)""";

    static DerivedEntries now(final Connection connection) throws SQLException {
        final DerivedEntries position = new BoundQuery(connection, POSITION)
                .first(row -> new DerivedEntries(row.getLong(1), row.getLong(2), 0), new DerivedEntries(0, 0, 0));
        return position.withLastTrade(connection);
    }

    /** Returns a copy that knows the last trade up to this position. */
    DerivedEntries withLastTrade(final Connection connection) throws SQLException {
        final List<Long> last =
                Window.readPage(TimedTable.TRADES.windows(connection, Span.newest(1)), 1, window -> new BoundQuery(
                                connection,
                                LAST_TRADE.replace(
                                        "$partitions", window.partitions().condition("traded_at")))
                        .with(sequence)
                        .list(row -> row.getLong(1)));
        return new DerivedEntries(sequence, firstTrade, last.isEmpty() ? 0 : last.get(0));
    }

    /**
     * Reads the accounts' first entries in a window of {@linkplain #tradesIn trades}.
     *
     * @param asset the name of the entries' asset, or null for all.
     * @return at least {@code count} entries if there are that many, unsorted.
     */
    List<LedgerEntry> read(
            final Connection connection,
            final List<Long> accounts,
            final String asset,
            final Window window,
            final int count)
            throws SQLException {
        if (firstTrade == 0) {
            return List.of();
        }
        final List<BookedTrades.Trade> trades = new BookedTrades(connection, accounts, asset, count).read(window);
        if (trades.isEmpty()) {
            return List.of();
        }
        final Array owners = connection.createArrayOf("bigint", accounts.toArray());
        final Array ids = connection.createArrayOf(
                "bigint", trades.stream().map(BookedTrades.Trade::id).toArray());
        final LongSummaryStatistics times =
                trades.stream().mapToLong(BookedTrades.Trade::timeNs).summaryStatistics();
        return new BoundQuery(connection, ENTRIES)
                .with(owners, ids, TimeBounds.time(times.getMin()), TimeBounds.time(times.getMax()), owners, asset)
                .list(DerivedEntries::entry);
    }

    /** Converts a span of sequences to a span of trade ids. */
    Span tradesIn(final Connection connection, final Span span) throws SQLException {
        final long fromId = span.fromId() == 0 ? 0 : firstTradeFrom(connection, span.fromId());
        final long beforeId = span.beforeId() > sequence ? lastTrade + 1 : firstTradeFrom(connection, span.beforeId());
        final Span trades = new Span(
                Math.max(fromId, firstTrade),
                beforeId,
                span.fromNs(),
                span.beforeNs(),
                span.oldestFirst(),
                span.limit());
        return TimedTable.TRADES.bounded(connection, trades);
    }

    private static long firstTradeFrom(final Connection connection, final long first) throws SQLException {
        return new BoundQuery(connection, "SELECT last_trade_until(?) + 1")
                .with(first - 1)
                .first(row -> row.getLong(1), 0L);
    }

    private static LedgerEntry entry(final ResultSet row) throws SQLException {
        return new LedgerEntry(
                row.getLong("account_id"),
                row.getLong("sequence"),
                row.getInt("entry"),
                row.getString("name"),
                row.getLong("amount"),
                LedgerRows.kind(row),
                row.getBoolean("is_party")
                        ? new LedgerEntry.Cause("trade_id", row.getString("trade_id"), row.getString("symbol"))
                        : LedgerEntry.Cause.UNKNOWN,
                0,
                null,
                OrderRows.epochNs(row, "traded_at"));
    }
}
