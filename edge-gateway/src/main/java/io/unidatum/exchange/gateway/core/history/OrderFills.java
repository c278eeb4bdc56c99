package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.gateway.core.view.Fill;
import io.unidatum.exchange.gateway.core.view.Span;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the fills of some orders from the partitions of those orders' lifetimes. Not thread safe. */
final class OrderFills {
    private static final int MAX_FILLS = 20_000;

    /** The maker and taker subqueries each have a limit, which bounds the rows read. */
    private static final String FILLS =
            """
            (SELECT $columns FROM trades WHERE maker_order_id = ANY (?)$time
              ORDER BY maker_order_id, trade_id LIMIT $limit)
            UNION
            (SELECT $columns FROM trades WHERE taker_order_id = ANY (?)$time
              ORDER BY taker_order_id, trade_id LIMIT $limit)
            ORDER BY trade_id LIMIT $limit
            """.replace("$columns", FillRows.COLUMNS).replace("$limit", Integer.toString(MAX_FILLS));

    private record Order(long filledQuantity, List<Fill> fills) {
        boolean lacksFills() {
            return fills.stream().mapToLong(Fill::quantity).sum() < filledQuantity;
        }
    }

    private final Map<Long, Order> orders = new HashMap<>();
    private long firstNs = Long.MAX_VALUE;
    private long lastNs;

    /** Adds the order in a row of {@link OrderRows#COLUMNS}, and returns the list that {@link #read} fills. */
    List<Fill> add(final ResultSet row) throws SQLException {
        final Order order = new Order(row.getLong("filled_quantity"), new ArrayList<>());
        orders.put(row.getLong("order_id"), order);
        firstNs = Math.min(firstNs, OrderRows.epochNs(row, "created_at"));
        lastNs = Math.max(lastNs, OrderRows.epochNs(row, "updated_at"));
        return order.fills();
    }

    void read(final Connection connection) throws SQLException {
        if (orders.isEmpty()) {
            return;
        }
        final Span always = Span.newest(MAX_FILLS);
        final boolean isTruncated = read(connection, always.during(firstNs, lastNs + 1)) == MAX_FILLS;
        // In older releases, time could step back, so a fill may lie outside its order's lifetime.
        if (!isTruncated && orders.values().stream().anyMatch(Order::lacksFills)) {
            orders.values().forEach(order -> order.fills().clear());
            read(connection, always);
        }
    }

    /** Returns the number of trades. */
    private int read(final Connection connection, final Span span) throws SQLException {
        final Array ids = connection.createArrayOf("bigint", orders.keySet().toArray());
        return new BoundQuery(connection, FILLS.replace("$time", TimeBounds.condition("traded_at", span)))
                .with(ids)
                .withTimes(span)
                .with(ids)
                .withTimes(span)
                .list(this::addTrade)
                .size();
    }

    private long addTrade(final ResultSet row) throws SQLException {
        addFill(orders.get(row.getLong("maker_order_id")), row, true);
        addFill(orders.get(row.getLong("taker_order_id")), row, false);
        return row.getLong("trade_id");
    }

    private static void addFill(final Order order, final ResultSet row, final boolean maker) throws SQLException {
        if (order != null) {
            order.fills().add(Fill.of(FillRows.fill(row, maker)));
        }
    }
}
