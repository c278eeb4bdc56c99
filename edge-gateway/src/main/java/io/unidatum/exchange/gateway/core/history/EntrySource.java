package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.runtime.postgres.AccountTrades;
import io.unidatum.exchange.runtime.postgres.AccountTrades.Role;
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

    private static final String OWNERS = " FROM unnest(?, ?, ?) AS owner (id, from_id, before_id) CROSS JOIN ";

    private static final String STORED_ROWS = """
            assets a CROSS JOIN LATERAL (
              SELECT sequence AS id, amount FROM stored_entries
              WHERE account_id = ANY (ARRAY[owner.id]) AND asset_id = a.asset_id
                AND sequence >= %s AND sequence < %s%s
              ORDER BY account_id, sequence %s) r""";

    private static final String FEE_ROWS = """
            LATERAL (
              SELECT trade_id AS id, * FROM booked_trades WHERE owner.id = %s AND trade_id >= %s AND trade_id < %s%s
              ORDER BY trade_id %s) r""";

    private final String entries;

    EntrySource(final String entries) {
        this.entries = entries;
    }

    /** The limit keeps the planner from scanning all markets for each trade. */
    private static String derived(final String function) {
        return "(SELECT asset_id, amount FROM (SELECT base_asset, quote_asset FROM instruments"
                + " WHERE instrument_id = r.instrument_id LIMIT 1) i, " + function + ")";
    }

    /** Returns the first part of a span, cut so that no account has much more than {@code count} rows in one range. */
    Span head(final Connection connection, final List<Stretch> stretches, final Span span, final int count)
            throws SQLException {
        final String one = "OFFSET " + count + " LIMIT 1";
        final String rows =
                switch (this) {
                    case STORED, FEES -> inOneRange(span, one);
                    case MAKER, TAKER -> {
                        final String limit = Integer.toString(count + 1);
                        yield "LATERAL (SELECT trade_id AS id FROM "
                                + trades(connection, span).first(role(), "trade_id", true, limit)
                                + " t ORDER BY trade_id " + one + ") r";
                    }
                };
        final long lastId =
                query(connection, "SELECT min(r.id)" + OWNERS + rows, stretches).first(row -> row.getLong(1), 0L);
        return lastId == 0 ? span : span.before(lastId + 1);
    }

    /** Adds the entries that are both in a stretch and in the span to the totals, multiplied by a sign. */
    void add(
            final Connection connection,
            final List<Stretch> stretches,
            final Span span,
            final int sign,
            final Totals totals)
            throws SQLException {
        final String rows =
                switch (this) {
                    case STORED, FEES -> inOneRange(span, "");
                    case MAKER, TAKER -> "LATERAL " + trades(connection, span).all(role(), "*") + " r";
                };
        final String sql = "SELECT owner.id, (SELECT name FROM assets WHERE asset_id = e.asset_id), sum(e.amount)"
                + OWNERS + rows + " CROSS JOIN LATERAL " + entries + " e GROUP BY owner.id, e.asset_id";
        query(connection, sql, stretches)
                .each(row -> totals.add(
                        row.getLong(1),
                        row.getString(2),
                        sign * row.getBigDecimal(3).longValue()));
    }

    /** Selects the rows of a source that one index range holds in the order of their ids. */
    private String inOneRange(final Span span, final String wanted) {
        return this == STORED
                ? STORED_ROWS.formatted(
                        fromId(span), beforeId(span), TimeBounds.literalCondition("booked_at", span), wanted)
                : FEE_ROWS.formatted(
                        ReservedAccounts.FEES,
                        fromId(span),
                        beforeId(span),
                        TimeBounds.literalCondition("traded_at", span),
                        wanted);
    }

    private Role role() {
        return this == MAKER ? Role.MAKER : Role.TAKER;
    }

    private static AccountTrades trades(final Connection connection, final Span span) throws SQLException {
        return AccountTrades.of("owner.id")
                .from("booked_trades")
                .between(fromId(span), beforeId(span))
                .in(TimedTable.TRADES.partitions(connection, span).whole())
                .where(TimeBounds.literalCondition("traded_at", span));
    }

    private static String fromId(final Span span) {
        return "greatest(owner.from_id, " + span.fromId() + ")";
    }

    private static String beforeId(final Span span) {
        return "least(owner.before_id, " + span.beforeId() + ")";
    }

    private BoundQuery query(final Connection connection, final String sql, final List<Stretch> stretches)
            throws SQLException {
        return new BoundQuery(connection, sql)
                .with(
                        array(connection, stretches, Stretch::account),
                        array(connection, stretches, stretch -> idAfter(stretch.after())),
                        array(connection, stretches, stretch -> idAfter(stretch.through())));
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
