package io.unidatum.exchange.gateway.core.history;

import io.unidatum.exchange.client.view.FillView;
import io.unidatum.exchange.client.view.OrderBackfill;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the fills and timestamps that a state image omits for open orders. Stateless. */
final class BackfillRows {
    private static final String ORDERS = "SELECT order_id, last_sequence, updated_at, triggered_at, filled_quantity"
            + " FROM orders WHERE order_id = ANY (?)";

    /** The limit matches the number of fills per order that the read model retains. */
    private static final String FILLS = """
            SELECT o.order_id, t.* FROM unnest(?) AS o (order_id), LATERAL (
              (SELECT $columns FROM trades WHERE maker_order_id = ANY (ARRAY[o.order_id])
                ORDER BY maker_order_id, trade_id LIMIT 200)
              UNION ALL
              (SELECT $columns FROM trades WHERE taker_order_id = ANY (ARRAY[o.order_id])
                ORDER BY taker_order_id, trade_id LIMIT 200)
              ORDER BY trade_id LIMIT 200) t
            ORDER BY t.trade_id""".replace("$columns", FillRows.COLUMNS);

    /**
     * Each fill can be on its own page of the table. A statement that is too large for its timeout would fail in every
     * retry.
     */
    private static final int ORDERS_PER_STATEMENT = 10;

    private BackfillRows() {}

    static List<OrderBackfill> read(final Connection connection, final List<Long> orderIds) throws SQLException {
        // Most open orders have never traded, so search the trades only for those that have.
        final Map<Long, List<FillView>> fills = new HashMap<>();
        final List<OrderBackfill> orders = new BoundQuery(connection, ORDERS)
                .with(connection.createArrayOf("bigint", orderIds.toArray()))
                .list(rows -> new OrderBackfill(
                        rows.getLong("order_id"),
                        rows.getLong("last_sequence"),
                        OrderRows.epochNs(rows, "updated_at"),
                        OrderRows.epochNs(rows, "triggered_at"),
                        rows.getLong("filled_quantity") == 0
                                ? List.of()
                                : fills.computeIfAbsent(rows.getLong("order_id"), id -> new ArrayList<>())));
        final List<Long> traded = List.copyOf(fills.keySet());
        for (int from = 0; from < traded.size(); from += ORDERS_PER_STATEMENT) {
            final List<Long> some = traded.subList(from, Math.min(from + ORDERS_PER_STATEMENT, traded.size()));
            new BoundQuery(connection, FILLS)
                    .with(connection.createArrayOf("bigint", some.toArray()))
                    .each(rows -> {
                        final long orderId = rows.getLong("order_id");
                        fills.get(orderId).add(FillRows.fill(rows, rows.getLong("maker_order_id") == orderId));
                    });
        }
        return orders;
    }
}
