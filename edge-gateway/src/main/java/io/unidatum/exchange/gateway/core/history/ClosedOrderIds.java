package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.sbe.common.OrderStatus;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Selects a page of an account's closed orders through the index that fits the filter. */
record ClosedOrderIds(Connection connection, OrderFilter filter, long asOf) {
    /** Uses an index skip scan to find, for each status, the markets in which the account has orders. */
    private static final String ALL_MARKETS = """
            WITH RECURSIVE ranges (status, instrument_id) AS (
              SELECT unnest(?), -1::bigint
              UNION ALL
              SELECT r.status, next.instrument_id FROM ranges r CROSS JOIN LATERAL (
                SELECT instrument_id FROM orders
                WHERE account_id = ? AND status = r.status AND status > 2 AND instrument_id > r.instrument_id
                ORDER BY instrument_id LIMIT 1) next)
            """;

    private static final String ONE_MARKET = "WITH ranges (status, instrument_id) AS (SELECT unnest(?), ?::bigint) ";
    private static final String MERGE = """
            SELECT order_id FROM ranges r CROSS JOIN LATERAL (
              SELECT order_id FROM orders
              WHERE account_id = ? AND status = r.status AND status > 2 AND instrument_id = r.instrument_id
                AND order_id >= ? AND order_id < ? AND last_sequence <= ?$time
              ORDER BY order_id$order LIMIT ?) o
            ORDER BY order_id$order LIMIT ?""";

    /** Returns the ids in the span's direction, with one extra id if there is a further page. */
    List<Long> read() throws SQLException {
        final Span span = TimedTable.ORDERS.bounded(connection, filter.span());
        final boolean isSelective =
                filter.instrumentId() != 0 || !filter.statuses().containsAll(OrderFilter.CLOSED);
        if (isSelective && filter.clientOrderId() == null && LedgerSchema.hasIndex(connection, "orders_closed")) {
            return MergedRanges.read(span, span.limit() + 1, Long::longValue, this::byStatusAndMarket);
        }
        return byAccount(span);
    }

    private List<Long> byStatusAndMarket(final Span span, final int rowsPerRange) throws SQLException {
        final boolean hasMarket = filter.instrumentId() != 0;
        final String sql = (hasMarket ? ONE_MARKET : ALL_MARKETS)
                + MERGE.replace("$time", TimeBounds.condition("created_at", span))
                        .replace("$order", LedgerSchema.nullsFirst(span));
        return new Query(connection, sql)
                .with(statuses(), hasMarket ? Integer.toUnsignedLong(filter.instrumentId()) : filter.account())
                .with(filter.account(), span.fromId(), span.beforeId(), asOf)
                .withTimes(span)
                .with(rowsPerRange, span.limit() + 1)
                .list(row -> row.getLong(1));
    }

    /** Reads order ids through the account index. The query is written to force that index; see {@link TradeRows}. */
    private List<Long> byAccount(final Span span) throws SQLException {
        final String direction = span.oldestFirst() ? "" : " DESC";
        final String order = "account_id" + direction + ", order_id"
                + (filter.clientOrderId() == null ? direction : LedgerSchema.nullsFirst(span));
        final String sql = "SELECT order_id FROM orders WHERE account_id = ANY (?) AND order_id >= ? AND order_id < ?"
                + " AND last_sequence <= ? AND status = ANY (?)"
                + TimeBounds.condition("created_at", span)
                + (filter.instrumentId() == 0 ? "" : " AND instrument_id = ?")
                + (filter.clientOrderId() == null ? "" : " AND client_order_id = ?")
                + " ORDER BY " + order + " LIMIT ?";
        return new Query(connection, sql)
                .with(TradeRows.only(connection, filter.account()), span.fromId(), span.beforeId(), asOf, statuses())
                .withTimes(span)
                .withIf(filter.instrumentId() != 0, Integer.toUnsignedLong(filter.instrumentId()))
                .withIf(filter.clientOrderId() != null, filter.clientOrderId())
                .with(span.limit() + 1)
                .list(row -> row.getLong(1));
    }

    private Array statuses() throws SQLException {
        return connection.createArrayOf(
                "smallint",
                filter.statuses().stream()
                        .filter(OrderFilter.CLOSED::contains)
                        .map(OrderStatus::value)
                        .toArray());
    }
}
