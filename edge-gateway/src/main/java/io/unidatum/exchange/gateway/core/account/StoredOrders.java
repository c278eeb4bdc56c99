package io.unidatum.exchange.gateway.core.account;

import io.unidatum.exchange.gateway.core.history.BoundQuery;
import io.unidatum.exchange.gateway.core.history.OrderRows;
import io.unidatum.exchange.gateway.core.view.InstrumentDirectory;
import io.unidatum.exchange.gateway.core.view.OrderRecord;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reconstructs the state of orders after each stored event. The tables hold only an order's latest state plus its
 * first prices, amendments, reductions and trades, from which its state at any sequence can be derived. Thread safe.
 */
final class StoredOrders {
    /**
     * Selects the state of orders at a sequence, or at their acceptance if that is later. Each order comes with the
     * sequence of its trigger if that is among the steps. An order that was stored by an earlier release has no first
     * prices, and gets the earliest that are known. Fills are sought in every partition, so the search is skipped for
     * the orders that were accepted after the sequence.
     */
    private static final String INITIAL_STATES = """
            SELECT o.*,
              CASE WHEN before.sequence IS NOT NULL THEN before.quantity - reduced.since_amended
                WHEN after.sequence IS NOT NULL THEN after.quantity + reduced.until_amended
                ELSE o.quantity + reduced.until_amended END AS begin_quantity,
              coalesce(after.price, o.price) AS begin_price,
              coalesce(before.price, first.price, after.price, o.price) AS waiting_price,
              CASE WHEN wanted.trigger_sequence > 0 THEN coalesce((SELECT old_price FROM order_amendments
                WHERE order_id = o.order_id AND sequence > wanted.trigger_sequence ORDER BY sequence LIMIT 1), o.price)
                END AS triggered_price,
              CASE WHEN o.stop_price > 0 THEN coalesce((SELECT new_stop_price FROM order_amendments
                WHERE order_id = o.order_id AND sequence <= before.sequence AND new_stop_price > 0
                ORDER BY sequence DESC LIMIT 1), first.stop_price, o.stop_price) END AS begin_stop_price,
              EXISTS (SELECT FROM order_amendments
                WHERE order_id = o.order_id AND sequence <= before.sequence AND NOT priority_kept) AS was_woken,
              filled.quantity AS begin_filled, filled.notional AS begin_notional, filled.fee AS begin_fee
            FROM (SELECT $columns, accepted_sequence FROM orders WHERE order_id = ANY (?)) o
            JOIN unnest(?, ?) AS wanted (order_id, trigger_sequence) ON wanted.order_id = o.order_id
            LEFT JOIN LATERAL (
              SELECT price, stop_price FROM order_first_prices WHERE order_id = o.order_id LIMIT 1) first ON true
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
                WHERE taker_order_id = o.order_id AND sequence <= ? OFFSET 0) fills
              WHERE o.accepted_sequence <= ?) filled
            """.replace("$columns", OrderRows.COLUMNS);

    private static final String IS_TRIGGERED_LATER = """
            SELECT sequence FROM status_heads
            WHERE account_id = ? AND sequence > ? AND sequence <= ? AND order_id = ? AND status = 1 LIMIT 1""";

    private static final int SEQUENCES = 7;

    /** A statement's cost grows with its orders times the partitions, and must stay below the timeout. */
    private static final int ORDERS_PER_STATEMENT = 1_000;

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
        if (steps.isEmpty()) {
            return List.of();
        }
        final List<OrderStep> sorted =
                steps.stream().sorted(OrderStep.IN_SEQUENCE).toList();
        final Map<Long, OrderStep> firstSteps = new HashMap<>();
        final Map<Long, Long> triggers = new HashMap<>();
        for (final OrderStep step : sorted) {
            firstSteps.putIfAbsent(step.orderId(), step);
            triggers.merge(step.orderId(), step instanceof OrderStep.Triggered ? step.sequence() : 0, Math::max);
        }

        final Map<Long, OrderAsOf> orders = new HashMap<>();
        final List<Long> ids = triggers.keySet().stream().sorted().toList();
        for (int first = 0; first < ids.size(); first += ORDERS_PER_STATEMENT) {
            final List<Long> some = ids.subList(first, Math.min(first + ORDERS_PER_STATEMENT, ids.size()));
            initialStates(connection, some, triggers, after).each(row -> {
                final OrderRecord latest = rows.order(row, List.of());
                final boolean wasTriggered = triggers.get(latest.orderId()) == 0
                        && isTriggeredBefore(connection, latest, firstSteps.get(latest.orderId()));
                orders.put(latest.orderId(), new OrderAsOf(latest, row, wasTriggered));
            });
        }
        return sorted.stream()
                .map(step -> orders.get(step.orderId()).apply(step))
                .toList();
    }

    private static BoundQuery initialStates(
            final Connection connection, final List<Long> orderIds, final Map<Long, Long> triggers, final long after)
            throws SQLException {
        final Array ids = connection.createArrayOf("bigint", orderIds.toArray());
        final BoundQuery query = new BoundQuery(connection, INITIAL_STATES)
                .with(
                        ids,
                        ids,
                        connection.createArrayOf(
                                "bigint", orderIds.stream().map(triggers::get).toArray()));
        for (int i = 0; i < SEQUENCES; i++) {
            query.with(after);
        }
        return query;
    }

    /** All events of a command have the same time, so only the sequences can order a trigger and a step of one time. */
    private static boolean isTriggeredBefore(
            final Connection connection, final OrderRecord latest, final OrderStep step) throws SQLException {
        final long triggeredNs = latest.state().triggeredNs();
        if (triggeredNs != step.timeNs()) {
            return triggeredNs != 0 && triggeredNs < step.timeNs();
        }
        return new BoundQuery(connection, IS_TRIGGERED_LATER)
                .with(latest.account(), step.sequence(), latest.sequence(), latest.orderId())
                .list(row -> true)
                .isEmpty();
    }
}
