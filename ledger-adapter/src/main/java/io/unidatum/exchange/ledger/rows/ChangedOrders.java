package io.unidatum.exchange.ledger.rows;

import io.unidatum.exchange.sbe.common.OrderFlagsEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Applies a batch's changes to orders that earlier batches have stored. Stateless. */
final class ChangedOrders {
    /**
     * Applies deltas to the orders of one partition, which the bounds on {@code created_at} select. The upper bound
     * uses ANY so that the planner does not recognise a range condition. For a partition without statistics, it would
     * expect a range to match very few rows, and would compare every order with every delta.
     */
    private static final String UPDATE = """
        UPDATE $table o SET$ended
          price = CASE WHEN d.price = 0 THEN o.price ELSE d.price END,
          quantity = CASE WHEN d.quantity = 0 THEN o.quantity - d.taken_off ELSE d.quantity END,
          reduced_quantity = nullif(coalesce(o.reduced_quantity, 0) + d.reduced_quantity, $omitted),
          stop_price = CASE WHEN d.stop_price = 0 THEN o.stop_price ELSE d.stop_price END,
          triggered_at = CASE WHEN d.triggered_at = 0 THEN o.triggered_at ELSE time_of_micros(d.triggered_at) END,
          filled_quantity = nullif(coalesce(o.filled_quantity, 0) + d.filled_quantity, $omitted),
          filled_notional = nullif(coalesce(o.filled_notional, 0) + d.filled_notional, $omitted),
          fee = nullif(coalesce(o.fee, 0) + d.fee, $omitted),
          status = CASE WHEN d.status = 0 THEN o.status ELSE d.status::smallint END,
          cancel_reason = CASE WHEN d.cancel_reason = 0 THEN o.cancel_reason ELSE d.cancel_reason::smallint END,
          flags = o.flags & ~d.cleared_flags::integer,
          awaits_book = d.awaits_book = 1 OR o.awaits_book AND d.stopped_waiting = 0,
          last_sequence = d.sequence,
          updated_at = time_of_micros(d.updated_at)
        FROM unnest(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) AS d
          (order_id, price, quantity, taken_off, reduced_quantity, stop_price, triggered_at, filled_quantity,
           filled_notional, fee, status, cancel_reason, sequence, updated_at, cleared_flags, stopped_waiting,
           awaits_book)
        WHERE o.order_id = d.order_id AND o.created_at >= time_of_micros(?)
            AND o.created_at < ANY (ARRAY[time_of_micros(?)])
        """;

    /** An order that was stored while it was open is always the head of its own group. */
    private static final String ENDED = " ended_sequence = CASE WHEN d.status IN (4, 6) THEN d.sequence END,";

    private static final int COLUMNS = 17;
    private static final int PENDING = OrderFlagsEncoder.pending((short) 0, true);

    private ChangedOrders() {}

    /** Sends the changes as part of the connection's transaction. */
    static void write(final Connection connection, final Partitions partitions, final List<OrderRow> orders)
            throws SQLException {
        final Map<Partitions.Range, ColumnArrays> changesByRange = new HashMap<>();
        for (final OrderRow order : orders) {
            add(changesByRange.computeIfAbsent(partitions.of(order.orderId), ChangedOrders::changesOf), order);
        }
        for (final Map.Entry<Partitions.Range, ColumnArrays> changes : changesByRange.entrySet()) {
            final Partitions.Range range = changes.getKey();
            changes.getValue().execute(connection, range.fromMicros(), range.toMicros());
        }
    }

    private static ColumnArrays changesOf(final Partitions.Range range) {
        final boolean isCompact = range.table() == StoredOrderTable.COMPACT;
        return new ColumnArrays(
                COLUMNS,
                UPDATE.replace("$table", range.table().sqlName)
                        .replace("$ended", isCompact ? ENDED : "")
                        .replace("$omitted", isCompact ? "0" : "NULL"));
    }

    private static void add(final ColumnArrays changes, final OrderRow row) {
        changes.add(
                row.orderId,
                row.price,
                row.quantity,
                row.quantityTakenOff,
                row.reducedQuantity,
                row.stopPrice,
                TimeUnit.NANOSECONDS.toMicros(row.triggeredAtNs),
                row.filledQuantity,
                row.filledNotional,
                row.fee,
                row.status,
                row.cancelReason,
                row.lastSequence,
                TimeUnit.NANOSECONDS.toMicros(row.updatedAtNs),
                row.isAwake ? PENDING : 0,
                row.hasStoppedWaiting ? 1 : 0,
                row.awaitsBook ? 1 : 0);
    }
}
