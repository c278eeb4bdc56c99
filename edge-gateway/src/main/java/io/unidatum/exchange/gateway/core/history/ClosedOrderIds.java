package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.OrderFilter;
import io.unidatum.exchange.gateway.core.view.Span;
import io.unidatum.exchange.sbe.common.OrderStatus;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Selects a page of an account's closed orders through the index that fits the filter.
 *
 * <p>The ledger groups short-lived orders of one account, market, status and day. Except by client order id, it indexes
 * only each group's head, which has the lowest id. An order outside a group is a head without members. A page of heads
 * therefore covers at least a page of orders, and the members in that range of ids complete it.
 */
record ClosedOrderIds(Connection connection, OrderFilter filter, long asOf, Window window) {
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    /** Uses an index skip scan to find, for each status, the markets in which the account has orders. */
    private static final String ALL_MARKETS = """
            WITH RECURSIVE ranges (status, instrument_id) AS (
              SELECT unnest(?), -1::bigint
              UNION ALL
              SELECT r.status, next.instrument_id FROM ranges r CROSS JOIN LATERAL (
                SELECT instrument_id FROM order_heads
                WHERE account_id = ? AND is_head AND status = r.status AND status > 2
                  AND instrument_id > r.instrument_id$partitions
                ORDER BY instrument_id LIMIT 1) next)
            """;

    private static final String ONE_MARKET = "WITH ranges (status, instrument_id) AS (SELECT unnest(?), ?::bigint) ";
    private static final String HEADS_OF_RANGES = """
            SELECT order_id FROM ranges r CROSS JOIN LATERAL (
              SELECT order_id FROM order_heads
              WHERE account_id = ? AND is_head AND status = r.status AND status > 2 AND instrument_id = r.instrument_id
                AND order_id >= ? AND order_id < ? AND last_sequence <= ?$time
              ORDER BY order_id$order LIMIT ?) o
            ORDER BY order_id$order LIMIT ?""";

    /**
     * Only {@code order_rows} has groups. Through the view {@code order_heads}, PostgreSQL would lock and plan every
     * partition of the earlier orders, because it does not prune a table whose condition is constantly false.
     */
    private static final String GROUPS_OF_RANGES = """
            SELECT g.* FROM ranges r CROSS JOIN LATERAL (
              SELECT order_id, last_sequence, member_ids, member_ends FROM order_rows
              WHERE account_id = ? AND is_head AND status = r.status AND status > 2 AND instrument_id = r.instrument_id
                AND member_ids IS NOT NULL AND order_id >= ? AND order_id < ?$time
              ORDER BY order_id NULLS FIRST) g
            UNION ALL
            """;

    private static final String GROUPS_OF_ACCOUNT = """
            (SELECT order_id, last_sequence, member_ids, member_ends FROM order_rows
              WHERE account_id = ANY (?) AND member_ids IS NOT NULL AND order_id >= ? AND order_id < ?$time
                AND status = ANY (?) AND ? IN (0, instrument_id)
              ORDER BY account_id, order_id)""";

    private static final String MEMBERS = """
            SELECT m.order_id FROM ($groups) g
              CROSS JOIN LATERAL orders_of_group(g.order_id, g.last_sequence, g.member_ids, g.member_ends) m
            WHERE m.order_id > g.order_id AND m.order_id >= ? AND m.order_id < ? AND m.last_sequence <= ?
            ORDER BY m.order_id$way LIMIT ?""";

    /** Returns the window's ids in the span's direction, with one extra id if there is a further page. */
    List<Long> read() throws SQLException {
        final Span span = window.span();
        if (filter.clientOrderId() != null) {
            return byAccount(span);
        }
        final int count = span.limit() + 1;
        final boolean isSelective =
                filter.instrumentId() != 0 || !filter.statuses().containsAll(OrderFilter.CLOSED);
        final boolean byMarket = isSelective && LedgerSchema.hasIndex(connection, "orders_closed");
        final List<Long> heads =
                byMarket ? MergedRanges.read(span, count, Long::longValue, this::byStatusAndMarket) : byAccount(span);
        final Span covered = heads.size() < count ? span : MergedRanges.endingAt(span, heads.get(count - 1));
        return Stream.concat(heads.stream(), members(covered, byMarket).stream())
                .sorted(span.oldestFirst() ? Comparator.<Long>naturalOrder() : Comparator.<Long>reverseOrder())
                .limit(count)
                .toList();
    }

    private List<Long> byStatusAndMarket(final Span span, final int rowsPerRange) throws SQLException {
        final String sql = HEADS_OF_RANGES
                .replace("$time", window.condition("created_at", span))
                .replace("$order", LedgerSchema.nullsFirst(span));
        return overRanges(sql)
                .with(filter.account(), span.fromId(), span.beforeId(), asOf)
                .withTimes(span)
                .with(rowsPerRange, span.limit() + 1)
                .listByKeptPlan(row -> row.getLong(1));
    }

    /**
     * Reads the heads, or the orders with the client order id, through an index on the account. The query is written to
     * force that index; see {@link TradeRows}.
     */
    private List<Long> byAccount(final Span span) throws SQLException {
        final boolean isNamed = filter.clientOrderId() != null;
        final String direction = span.oldestFirst() ? "" : " DESC";
        final String order =
                "account_id" + direction + ", order_id" + (isNamed ? LedgerSchema.nullsFirst(span) : direction);
        final String sql = "SELECT order_id FROM " + (isNamed ? "orders" : "order_heads")
                + " WHERE account_id = ANY (?) AND order_id >= ? AND order_id < ?"
                + " AND last_sequence <= ? AND status = ANY (?)"
                + window.condition("created_at", span)
                + (filter.instrumentId() == 0 ? "" : " AND instrument_id = ?")
                + (isNamed ? " AND client_order_id = ?" : " AND is_head")
                + " ORDER BY " + order + " LIMIT ?";
        return new BoundQuery(connection, sql)
                .with(TradeRows.only(connection, filter.account()), span.fromId(), span.beforeId(), asOf, statuses())
                .withTimes(span)
                .withIf(filter.instrumentId() != 0, market())
                .withIf(isNamed, filter.clientOrderId())
                .with(span.limit() + 1)
                .listByKeptPlan(row -> row.getLong(1));
    }

    /**
     * Reads the first members in a span. Their heads are either in the span or shortly before it. The former are read
     * by market if the page's heads were, because the span may then hold any number of the account's other groups.
     */
    private List<Long> members(final Span span, final boolean byMarket) throws SQLException {
        // A head may be older than the span, but it is of the same day as its members.
        final Span days = span.during(span.fromNs() - span.fromNs() % DAY_NS, span.beforeNs());
        final String sql = MEMBERS.replace("$groups", (byMarket ? GROUPS_OF_RANGES : "") + GROUPS_OF_ACCOUNT)
                .replace("$time", window.condition("created_at", days))
                .replace("$way", span.oldestFirst() ? "" : " DESC");
        final BoundQuery query = byMarket
                ? overRanges(sql)
                        .with(filter.account(), span.fromId(), span.beforeId())
                        .withTimes(days)
                : new BoundQuery(connection, sql);
        return query.with(TradeRows.only(connection, filter.account()))
                .with(span.fromId() - OrderRows.GROUP_SPREAD, byMarket ? span.fromId() : span.beforeId())
                .withTimes(days)
                .with(statuses(), market())
                .with(span.fromId(), span.beforeId(), asOf, span.limit() + 1)
                .listByKeptPlan(row -> row.getLong(1));
    }

    /** Starts a query that can refer to {@code ranges}, the pairs of status and market that pass the filter. */
    private BoundQuery overRanges(final String sql) throws SQLException {
        final boolean hasMarket = filter.instrumentId() != 0;
        final String ranges = hasMarket
                ? ONE_MARKET
                : ALL_MARKETS.replace("$partitions", window.partitions().condition("created_at"));
        return new BoundQuery(connection, ranges + sql).with(statuses(), hasMarket ? market() : filter.account());
    }

    private long market() {
        return Integer.toUnsignedLong(filter.instrumentId());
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
