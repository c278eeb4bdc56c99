package io.unidatum.exchange.ledger.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.PGConnection;

/** Inserts the orders that a batch creates, in the state that they have at its end. Stateless. */
final class OrderInserts {
    /** The columns that are neither terms nor state. */
    private static final List<String> OWN_COLUMNS = List.of(
            "order_id",
            "account_id",
            "accepted_sequence",
            "created_at",
            "actor",
            "request_id",
            "maker_rate",
            "taker_rate",
            "reduced_quantity",
            "awaits_book");

    private static final List<String> GROUP_COLUMNS = List.of("is_head", "ended_sequence", "member_ids", "member_ends");

    private OrderInserts() {}

    /**
     * Sends the orders as part of the connection's transaction. A NULL costs PostgreSQL almost as much to read as a
     * value, so plain orders are copied without the special columns.
     */
    static void write(final Connection connection, final List<OrderRow> orders) throws SQLException {
        final List<OrderRow> plain = new ArrayList<>(orders.size());
        final List<OrderRow> special = new ArrayList<>();
        for (final OrderRow order : orders) {
            (OrderColumnWriter.isSpecial(order.spec(), order.triggeredAtNs) ? special : plain).add(order);
        }
        copy(connection, plain, false);
        copy(connection, special, true);
    }

    private static void copy(final Connection connection, final List<OrderRow> orders, final boolean areSpecial)
            throws SQLException {
        if (orders.isEmpty()) {
            return;
        }
        final List<String> columns = new ArrayList<>(OWN_COLUMNS);
        columns.addAll(OrderColumnWriter.NAMES);
        if (areSpecial) {
            columns.addAll(OrderColumnWriter.SPECIAL_NAMES);
        }
        columns.addAll(GROUP_COLUMNS);
        final PGConnection postgres = connection.unwrap(PGConnection.class);
        final CopyRows rows = new CopyRows(StoredOrderTable.COMPACT.sqlName, columns.toArray(String[]::new));
        for (final OrderRow order : orders) {
            encode(rows.row(), order);
            if (areSpecial) {
                OrderColumnWriter.writeSpecial(rows, order.spec(), order.triggeredAtNs);
            }
            encodeGroup(rows, order);
            rows.sendAhead(postgres);
        }
        rows.copyTo(postgres);
    }

    private static void encode(final CopyRows row, final OrderRow order) {
        row.putLong(order.orderId)
                .putLong(order.accountId)
                .putLong(order.acceptedSequence)
                .putTime(order.createdAtNs)
                .putLong(order.actor)
                .putUuid(order.requestIdHigh, order.requestIdLow)
                .putInt(order.makerRate)
                .putInt(order.takerRate)
                .putAmount(order.reducedQuantity)
                .putBoolean(order.awaitsBook || order.wasPending && !order.hasStoppedWaiting);
        OrderColumnWriter.write(row, order.spec(), order.state());
    }

    private static void encodeGroup(final CopyRows row, final OrderRow order) {
        row.putBoolean(!order.isMember);
        if (order.isCancelledOrExpired() && !order.isMember) {
            row.putLong(order.lastSequence);
        } else {
            row.putNull();
        }
        if (order.members.isEmpty()) {
            row.putNull().putNull();
        } else {
            row.putShorts(order.members, member -> (int) (member.orderId - order.orderId))
                    .putShorts(order.members, member -> (int) (member.lastSequence - order.lastSequence));
        }
    }
}
