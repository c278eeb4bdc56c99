package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.runtime.postgres.PartitionSearch;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TradeKind;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;

/** Reads trades as the fills of an account. Stateless. */
public final class FillRows {
    /** The columns required by {@link #fill}. */
    public static final String COLUMNS = "trade_id, maker_order_id, taker_order_id, maker_account, taker_account,"
            + " instrument_id, taker_side, kind, price, quantity, notional, maker_fee, taker_fee, traded_at, sequence";

    /** {@link #COLUMNS}, and whether the account is the maker, for a query that replaces {@code $role}. */
    public static final String COLUMNS_WITH_ROLE = COLUMNS + ", '$role' = 'maker' AS maker";

    /** Extra rows to read: one for the other side of a self-trade, and one to detect a further page. */
    private static final int SPARE = 2;

    private FillRows() {}

    /** Creates a query for the accounts' fills in a span. Rows beyond the limit indicate a further page. */
    public static History.SqlQuery<List<Fill>> of(final List<Long> accounts, final FillFilter filter) {
        return new AppendOnlyQuery<>(filter.span(), SPARE, connection -> read(connection, accounts, filter));
    }

    private static List<Fill> read(final Connection connection, final List<Long> accounts, final FillFilter filter)
            throws SQLException {
        final List<Long> owners = owners(connection, accounts, filter);
        // An order's fills seldom fill a page, so all windows would be read anyway.
        final List<Window> windows = filter.orderId() == 0
                ? TimedTable.TRADES.windows(connection, filter.span())
                : List.of(TimedTable.TRADES.whole(connection, filter.span()));
        final int count = filter.span().limit() + SPARE;
        return Window.readPage(
                windows,
                count,
                window -> filter.orderId() == 0 && filter.instrumentId() == 0
                        ? inAllMarkets(connection, owners, window, count)
                        : filtered(connection, owners, filter, window, count));
    }

    private static List<Fill> inAllMarkets(
            final Connection connection, final List<Long> accounts, final Window window, final int count)
            throws SQLException {
        final Comparator<Fill> byId = Comparator.comparingLong(Fill::tradeId);
        return new WindowTrades(connection, window, accounts, null)
                .first("trades", COLUMNS_WITH_ROLE, count, FillRows::fillOfRole).stream()
                        .sorted((window.span().oldestFirst() ? byId : byId.reversed()).thenComparing(Fill::maker))
                        .toList();
    }

    /** Reads the fills of one order or one market. */
    private static List<Fill> filtered(
            final Connection connection,
            final List<Long> accounts,
            final FillFilter filter,
            final Window window,
            final int count)
            throws SQLException {
        final Array owners = connection.createArrayOf("bigint", accounts.toArray());
        return MergedRanges.read(window.span(), count, Fill::tradeId, (part, rowsPerRange) -> {
            final String sql = "SELECT t.* FROM unnest(?) AS owner (id) CROSS JOIN LATERAL (("
                    + side(filter, window, "maker") + ") UNION ALL (" + side(filter, window, "taker") + ")) t"
                    + pageOrder(part);
            final BoundQuery query = new BoundQuery(connection, sql).with(owners);
            for (int side = 0; side < 2; side++) {
                query.with(part.fromId(), part.beforeId())
                        .withTimes(part)
                        .withIf(filter.instrumentId() != 0, Integer.toUnsignedLong(filter.instrumentId()))
                        .withIf(filter.orderId() != 0, TradeRows.only(connection, filter.orderId()))
                        .with(rowsPerRange);
            }
            return query.with(count).listByKeptPlan(FillRows::fillOfRole);
        });
    }

    private static String pageOrder(final Span span) {
        return " ORDER BY trade_id" + (span.oldestFirst() ? "" : " DESC") + ", maker LIMIT ?";
    }

    private static Fill fillOfRole(final ResultSet row) throws SQLException {
        return Fill.of(fill(row, row.getBoolean("maker")));
    }

    /**
     * Returns the accounts to search. If the filter names an order, only that order's owner is kept, so that its fills
     * are not scanned for accounts that cannot match.
     */
    private static List<Long> owners(final Connection connection, final List<Long> accounts, final FillFilter filter)
            throws SQLException {
        if (filter.orderId() == 0) {
            return accounts;
        }
        final String sql = "SELECT account_id FROM orders WHERE order_id = ANY (?) AND ? IN (0, instrument_id)"
                + " ORDER BY order_id LIMIT 1";
        return new BoundQuery(connection, sql)
                        .with(
                                TradeRows.only(connection, filter.orderId()),
                                Integer.toUnsignedLong(filter.instrumentId()))
                        .listByKeptPlan(row -> row.getLong(1))
                        .stream()
                        .filter(accounts::contains)
                        .toList();
    }

    /** Finds the partitions that hold the trades from an id on. */
    public static PartitionSearch partitionsFrom(final Connection connection, final long tradeId) throws SQLException {
        return TimedTable.TRADES.partitions(connection, Span.newest(0).startingAt(tradeId));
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

    /** Builds the query for one side, in a form that forces use of the filter's index; see {@link TradeRows}. */
    private static String side(final FillFilter filter, final Window window, final String role) {
        final Span span = window.span();
        final String range = filter.orderId() != 0
                ? "$role_account = owner.id AND $role_order_id = ANY (?) ORDER BY $role_order_id$way, trade_id$way"
                : "$role_account = owner.id ORDER BY trade_id" + LedgerSchema.nullsFirst(span);
        final String sql = "SELECT " + COLUMNS_WITH_ROLE + " FROM trades WHERE trade_id >= ? AND trade_id < ?"
                + window.condition("traded_at", span)
                + (filter.instrumentId() == 0 ? "" : " AND instrument_id = ?")
                + " AND " + range + " LIMIT ?";
        return sql.replace("$role", role).replace("$way", span.oldestFirst() ? "" : " DESC");
    }
}
