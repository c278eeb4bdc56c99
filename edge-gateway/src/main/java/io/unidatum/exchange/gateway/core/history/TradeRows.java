package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.market.FeedMessage;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.sbe.common.Side;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * Reads a market's trades. With {@code instrument_id = ?} and ordering by trade id, PostgreSQL may scan the trades of
 * all markets, which takes seconds for a quiet one. Using {@code = ANY (?)} and ordering by instrument first forces it
 * to use the per-market index. Stateless.
 */
final class TradeRows {
    private static final String TRADES = "SELECT trade_id, instrument_sequence, price, quantity, taker_side, traded_at"
            + " FROM trades WHERE instrument_id = ANY (?)";
    private static final String NEWEST_FIRST = " ORDER BY instrument_id DESC, trade_id DESC LIMIT ?";
    private static final String OLDEST_FIRST = " ORDER BY instrument_id, trade_id LIMIT ?";
    private static final String LAST = TRADES + " AND instrument_sequence <= ?" + NEWEST_FIRST;

    private TradeRows() {}

    /** Reads the last trades up to an instrument sequence, newest first. */
    static List<FeedMessage.Trade> read(
            final Connection connection, final int instrumentId, final long lastSequence, final int limit)
            throws SQLException {
        return new BoundQuery(connection, LAST)
                .with(only(connection, Integer.toUnsignedLong(instrumentId)), lastSequence, limit)
                .list(rows -> trade(instrumentId, rows));
    }

    /** Creates a query for the trades in a span, with one extra row if there is a further page. */
    static History.SqlQuery<List<FeedMessage.Trade>> of(final int instrumentId, final Span span) {
        return new AppendOnlyQuery<>(span, 1, connection -> read(connection, instrumentId, span));
    }

    /** Reads the trades in a span, with one extra row if there is a further page. */
    static List<FeedMessage.Trade> read(final Connection connection, final int instrumentId, final Span requested)
            throws SQLException {
        return Window.readPage(
                TimedTable.TRADES.windows(connection, requested),
                requested.limit() + 1,
                window -> readWindow(connection, instrumentId, window));
    }

    private static List<FeedMessage.Trade> readWindow(
            final Connection connection, final int instrumentId, final Window window) throws SQLException {
        final Span span = window.span();
        final String sql = TRADES + " AND trade_id >= ? AND trade_id < ?" + window.condition("traded_at", span)
                + (span.oldestFirst() ? OLDEST_FIRST : NEWEST_FIRST);
        return new BoundQuery(connection, sql)
                .with(only(connection, Integer.toUnsignedLong(instrumentId)), span.fromId(), span.beforeId())
                .withTimes(span)
                .with(span.limit() + 1)
                .listByKeptPlan(rows -> trade(instrumentId, rows));
    }

    /** Wraps one id in an array, for use with {@code = ANY (?)}. */
    static Array only(final Connection connection, final long id) throws SQLException {
        return connection.createArrayOf("bigint", new Long[] {id});
    }

    private static FeedMessage.Trade trade(final int instrumentId, final ResultSet rows) throws SQLException {
        return new FeedMessage.Trade(
                instrumentId,
                rows.getLong("instrument_sequence"),
                rows.getLong("trade_id"),
                rows.getLong("price"),
                rows.getLong("quantity"),
                Side.get(rows.getShort("taker_side")),
                OrderRows.epochNs(rows, "traded_at"));
    }
}
