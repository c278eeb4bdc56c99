package io.unidatum.exchange.ledger.rows;

import io.unidatum.exchange.sbe.common.OrderStatus;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.PGConnection;

/**
 * A batch's status changes. The firing of a trigger is always stored. A cancellation or expiry is stored only for an
 * order in the early table, because the compact layout derives it from the order's row. Not thread safe.
 */
final class StatusRows {
    private final List<Change> triggers = new ArrayList<>();

    private record Change(long accountId, long sequence, long orderId, long timeNs, int status) {
        static Change latestOf(final OrderRow order, final int status) {
            return new Change(order.accountId, order.lastSequence, order.orderId, order.updatedAtNs, status);
        }
    }

    void onTriggered(final OrderRow order) {
        triggers.add(Change.latestOf(order, OrderStatus.NEW.value()));
    }

    int size() {
        return triggers.size();
    }

    void clear() {
        triggers.clear();
    }

    /** Sends the triggers, and the endings of the changed orders, as part of the connection's transaction. */
    void write(final Connection connection, final Partitions partitions, final List<OrderRow> changed)
            throws SQLException {
        final List<Change> changes = new ArrayList<>(triggers);
        for (final OrderRow order : changed) {
            if (order.isCancelledOrExpired() && partitions.tableOf(order.orderId) == StoredOrderTable.EARLY) {
                changes.add(Change.latestOf(order, order.status));
            }
        }
        if (changes.isEmpty()) {
            return;
        }
        final PGConnection postgres = connection.unwrap(PGConnection.class);
        final CopyRows rows = new CopyRows("status_rows", "account_id", "sequence", "order_id", "changed_at", "status");
        for (final Change change : changes) {
            rows.row()
                    .putLong(change.accountId)
                    .putLong(change.sequence)
                    .putLong(change.orderId)
                    .putTime(change.timeNs)
                    .putShort(change.status)
                    .sendAhead(postgres);
        }
        rows.copyTo(postgres);
    }
}
