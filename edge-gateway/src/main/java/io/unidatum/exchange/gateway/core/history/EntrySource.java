package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.AccountTrades.Role;
import io.unidatum.exchange.runtime.postgres.PartitionRange;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

/**
 * The places that hold an account's ledger entries, and the queries that add them up. Each is written to force an
 * index; see {@link TradeRows}.
 */
enum EntrySource {
    STORED("(SELECT a.asset_id, r.amount)"),
    MAKER(derived("entries_of_side(taker_side = 2, quantity, notional, maker_fee, 0, base_asset, quote_asset)")),
    TAKER(derived("entries_of_side(taker_side = 1, quantity, notional, taker_fee, 0, base_asset, quote_asset)")),
    FEES(derived("entries_of_fees(notional, maker_fee, taker_fee, quote_asset)"));

    private static final String OWNERS = " FROM (SELECT *, ?::timestamptz, ?::timestamptz FROM unnest(?, ?, ?) ids)"
            + " AS owner (id, from_id, before_id, from_time, before_time) CROSS JOIN ";

    /** The entries of an asset without a balance cancel out within each event. */
    private static final String STORED_ROWS = """
            LATERAL (SELECT asset_id FROM balances WHERE account_id = owner.id OFFSET 0) a CROSS JOIN LATERAL (
              SELECT sequence AS id, amount FROM stored_entries
              WHERE account_id = ANY (ARRAY[owner.id]) AND asset_id = a.asset_id
                AND sequence >= owner.from_id AND sequence < owner.before_id%s
              ORDER BY account_id, sequence %s) r""";

    private static final String FEE_ROWS = """
            LATERAL (
              SELECT trade_id AS id, * FROM booked_trades
              WHERE owner.id = %s AND trade_id >= owner.from_id AND trade_id < owner.before_id%s
              ORDER BY trade_id %s) r""";

    private final String entries;

    private record Sum(long account, String asset, long amount) {}

    EntrySource(final String entries) {
        this.entries = entries;
    }

    /** The limit keeps the planner from scanning all markets for each trade. */
    private static String derived(final String function) {
        return "(SELECT asset_id, amount FROM (SELECT base_asset, quote_asset FROM instruments"
                + " WHERE instrument_id = r.instrument_id LIMIT 1) i, " + function + ")";
    }

    /** Finds the partitions of a span whose ids are already bounded. */
    Window window(final Connection connection, final Span span) throws SQLException {
        final TimedTable table = this == STORED ? TimedTable.LEDGER_ENTRIES : TimedTable.TRADES;
        return Window.of(span, table.partitions(connection, span).whole());
    }

    /** Returns the id at which to cut a window, so that no account has much more than {@code count} rows in a range. */
    long endOfHead(final Connection connection, final List<Stretch> stretches, final Window window, final int count)
            throws SQLException {
        final Span span = window.span();
        if (span.beforeId() - span.fromId() <= count) {
            return span.beforeId();
        }

        final String one = "OFFSET " + count + " LIMIT 1";
        final String rows =
                switch (this) {
                    case STORED, FEES -> inOneRange(window, one);
                    case MAKER, TAKER -> {
                        final String limit = Integer.toString(count + 1);
                        yield "LATERAL (SELECT trade_id AS id FROM "
                                + trades(window).first(role(), "trade_id", true, limit)
                                + " t ORDER BY trade_id " + one + ") r";
                    }
                };
        final long lastId = query(connection, "SELECT min(r.id)" + OWNERS + rows, stretches, span)
                .listByKeptPlan(row -> row.getLong(1))
                .get(0);
        return lastId == 0 ? span.beforeId() : lastId + 1;
    }

    /** Adds the entries that are both in a stretch and in the window to the totals, multiplied by a sign. */
    void add(
            final Connection connection,
            final List<Stretch> stretches,
            final Window window,
            final int sign,
            final Totals totals)
            throws SQLException {
        final String rows =
                switch (this) {
                    case STORED, FEES -> inOneRange(window, "");
                    case MAKER, TAKER -> "LATERAL " + trades(window).all(role(), "*") + " r";
                };
        final String sql = "SELECT owner.id, (SELECT name FROM assets WHERE asset_id = e.asset_id), sum(e.amount)"
                + OWNERS + rows + " CROSS JOIN LATERAL " + entries + " e GROUP BY owner.id, e.asset_id";
        query(connection, sql, stretches, window.span())
                .listByKeptPlan(row -> new Sum(
                        row.getLong(1), row.getString(2), row.getBigDecimal(3).longValue()))
                .forEach(sum -> totals.add(sum.account, sum.asset, sign * sum.amount));
    }

    /** Selects the rows of a source that one index range holds in the order of their ids. */
    private String inOneRange(final Window window, final String wanted) {
        final PartitionRange partitions = window.partitions();
        return this == STORED
                ? STORED_ROWS.formatted(partitions.condition("booked_at") + times("booked_at"), wanted)
                : FEE_ROWS.formatted(
                        ReservedAccounts.FEES, partitions.condition("traded_at") + times("traded_at"), wanted);
    }

    private Role role() {
        return this == MAKER ? Role.MAKER : Role.TAKER;
    }

    private static AccountTrades trades(final Window window) {
        return AccountTrades.of("owner.id")
                .from("booked_trades")
                .between("owner.from_id", "owner.before_id")
                .in(window.partitions())
                .where(times("traded_at"));
    }

    private static String times(final String column) {
        return " AND " + column + " >= owner.from_time AND " + column + " < owner.before_time";
    }

    /** Binds {@link #OWNERS} to the parts of the stretches that lie in a span. */
    private BoundQuery query(
            final Connection connection, final String sql, final List<Stretch> stretches, final Span span)
            throws SQLException {
        return new BoundQuery(connection, sql)
                .with(TimeBounds.time(span.fromNs()), TimeBounds.time(span.beforeNs()))
                .with(
                        array(connection, stretches, Stretch::account),
                        array(connection, stretches, stretch -> Math.max(span.fromId(), idAfter(stretch.after()))),
                        array(connection, stretches, stretch -> Math.min(span.beforeId(), idAfter(stretch.through()))));
    }

    private long idAfter(final Checkpoint checkpoint) {
        return 1 + (this == STORED ? checkpoint.sequence() : checkpoint.lastTradeId());
    }

    private static Array array(
            final Connection connection, final List<Stretch> stretches, final Function<Stretch, Long> value)
            throws SQLException {
        return connection.createArrayOf("bigint", stretches.stream().map(value).toArray());
    }
}
