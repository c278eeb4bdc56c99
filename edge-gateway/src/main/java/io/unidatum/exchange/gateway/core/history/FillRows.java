package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TradeKind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads trades as the fills of an account. Stateless. */
public final class FillRows {
    /** The columns required by {@link #fill}. */
    public static final String COLUMNS = "trade_id, maker_order_id, taker_order_id, maker_account, taker_account,"
            + " instrument_id, taker_side, kind, price, quantity, notional, maker_fee, taker_fee, traded_at, sequence";

    /** Extra rows to read: one for the other side of a self-trade, and one to detect a further page. */
    private static final int SPARE = 2;

    private FillRows() {}

    /** Creates a query for the accounts' fills in a span. Rows beyond the limit indicate a further page. */
    static History.SqlQuery<List<Fill>> of(final List<Long> accounts, final FillFilter filter) {
        return new AppendOnlyQuery<>(filter.span(), SPARE, connection -> read(connection, accounts, filter));
    }

    private static List<Fill> read(final Connection connection, final List<Long> accounts, final FillFilter requested)
            throws SQLException {
        final Span span = TimedTable.TRADES.bounded(connection, requested.span());
        final String direction = span.oldestFirst() ? "" : " DESC";
        final List<FillFilter> filters = accounts.stream()
                .map(account -> new FillFilter(account, false, requested.instrumentId(), requested.orderId(), span))
                .toList();
        final String sides = filters.stream()
                .flatMap(filter -> Stream.of(side(filter, true, direction), side(filter, false, direction)))
                .collect(Collectors.joining(") UNION ALL (", "(", ")"));
        final Query query = new Query(connection, sides + " ORDER BY trade_id" + direction + ", maker LIMIT ?");
        for (final FillFilter filter : filters) {
            addSide(connection, query, filter);
            addSide(connection, query, filter);
        }
        return query.with(span.limit() + SPARE).list(rows -> Fill.of(fill(rows, rows.getBoolean("maker"))));
    }

    /** Reads the maker or taker side of a trade from a row with {@link #COLUMNS}. */
    public static FillView fill(final ResultSet rows, final boolean maker) throws SQLException {
        final boolean takerBuys = rows.getShort("taker_side") == Side.BUY.value();
        return new FillView(
                rows.getLong("trade_id"),
                rows.getLong(maker ? "maker_order_id" : "taker_order_id"),
                rows.getLong(maker ? "maker_account" : "taker_account"),
                (int) rows.getLong("instrument_id"),
                takerBuys != maker ? Side.BUY : Side.SELL,
                maker,
                rows.getShort("kind") == TradeKind.AUCTION.value(),
                rows.getLong("price"),
                rows.getLong("quantity"),
                rows.getLong("notional"),
                rows.getLong(maker ? "maker_fee" : "taker_fee"),
                OrderRows.epochNs(rows, "traded_at"),
                rows.getLong("sequence"));
    }

    /** Builds the query for one side, in a form that forces use of the account index; see {@link TradeRows}. */
    private static String side(final FillFilter filter, final boolean maker, final String direction) {
        final String role = maker ? "maker" : "taker";
        return "SELECT " + COLUMNS + ", " + maker + " AS maker FROM trades WHERE " + role + "_account = ANY (?)"
                + " AND trade_id >= ? AND trade_id < ?"
                + TimeBounds.condition("traded_at", filter.span())
                + (filter.instrumentId() == 0 ? "" : " AND instrument_id = ?")
                + (filter.orderId() == 0 ? "" : " AND " + role + "_order_id = ?")
                + " ORDER BY " + role + "_account" + direction + ", trade_id" + direction + " LIMIT ?";
    }

    private static void addSide(final Connection connection, final Query query, final FillFilter filter)
            throws SQLException {
        query.with(TradeRows.only(connection, filter.account()))
                .with(filter.span().fromId(), filter.span().beforeId())
                .withTimes(filter.span())
                .withIf(filter.instrumentId() != 0, Integer.toUnsignedLong(filter.instrumentId()))
                .withIf(filter.orderId() != 0, filter.orderId())
                .with(filter.span().limit() + SPARE);
    }
}
