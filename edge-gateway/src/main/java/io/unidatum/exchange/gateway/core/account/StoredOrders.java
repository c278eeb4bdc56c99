package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.history.BoundQuery;
import io.unidatum.exchange.gateway.core.history.OrderRows;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reconstructs the state of orders after each stored event. The tables hold only an order's latest state plus its
 * amendments, reductions and trades, from which its state at any sequence can be derived. Thread safe.
 */
final class StoredOrders {
    /** Selects the state of orders at a sequence, or at their acceptance if that is later. */
    private static final String INITIAL_STATES = """
            SELECT o.*,
              CASE WHEN before.sequence IS NOT NULL THEN before.quantity - reduced.since_amended
                WHEN after.sequence IS NOT NULL THEN after.quantity + reduced.until_amended
                ELSE o.quantity + reduced.until_amended END AS begin_quantity,
              coalesce(before.price, after.price, o.price) AS begin_price,
              EXISTS (SELECT FROM order_amendments
                WHERE order_id = o.order_id AND sequence <= before.sequence AND NOT priority_kept) AS was_woken,
              filled.quantity AS begin_filled, filled.notional AS begin_notional, filled.fee AS begin_fee
            FROM (SELECT $columns, accepted_sequence FROM orders WHERE order_id = ANY (?)) o
            LEFT JOIN LATERAL (
              SELECT sequence, new_price AS price, new_quantity AS quantity FROM order_amendments
              WHERE order_id = o.order_id AND sequence <= ? ORDER BY sequence DESC LIMIT 1) before ON true
            LEFT JOIN LATERAL (
              SELECT sequence, old_price AS price, new_quantity - new_leaves + old_leaves AS quantity
              FROM order_amendments
              WHERE order_id = o.order_id AND sequence > ? ORDER BY sequence LIMIT 1) after ON true
            CROSS JOIN LATERAL (
              SELECT
                coalesce(sum(quantity) FILTER (WHERE sequence <= ? AND sequence > before.sequence), 0) AS since_amended,
                coalesce(sum(quantity) FILTER (
                  WHERE sequence > ? AND (after.sequence IS NULL OR sequence < after.sequence)), 0) AS until_amended
              FROM order_reductions WHERE order_id = o.order_id) reduced
            CROSS JOIN LATERAL (
              SELECT coalesce(sum(quantity), 0) AS quantity, coalesce(sum(notional), 0) AS notional,
                coalesce(sum(fee), 0) AS fee
              FROM (
                SELECT quantity, notional, maker_fee AS fee FROM trades
                WHERE maker_order_id = o.order_id AND sequence <= ?
                UNION ALL
                SELECT quantity, notional, taker_fee FROM trades
                WHERE taker_order_id = o.order_id AND sequence <= ?) fills) filled
            """.replace("$columns", OrderRows.COLUMNS);

    private static final int SEQUENCES = 6;

    private final OrderRows rows;

    StoredOrders(final InstrumentDirectory instruments) {
        this.rows = new OrderRows(instruments);
    }

    /**
     * Converts stored steps to executions.
     *
     * @param steps all steps in a contiguous range of sequences following {@code after}, in any order.
     * @return the executions in journal order.
     * @throws SQLException if the query fails.
     */
    List<Execution> replay(final Connection connection, final List<OrderStep> steps, final long after)
            throws SQLException {
        final List<Execution> executions = new ArrayList<>(steps.size());
        if (steps.isEmpty()) {
            return executions;
        }
        final Map<Long, OrderAsOf> orders = new HashMap<>();
        final Object[] ids = steps.stream().map(OrderStep::orderId).distinct().toArray();
        final BoundQuery query =
                new BoundQuery(connection, INITIAL_STATES).with(connection.createArrayOf("bigint", ids));
        for (int i = 0; i < SEQUENCES; i++) {
            query.with(after);
        }
        query.each(row -> orders.put(row.getLong("order_id"), new OrderAsOf(rows.order(row, List.of()), row)));
        steps.stream()
                .sorted(OrderStep.IN_SEQUENCE)
                .forEach(step -> executions.add(orders.get(step.orderId()).apply(step)));
        return executions;
    }
}
