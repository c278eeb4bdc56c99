package io.unidatum.exchange.ledger.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;

/** The orders that a batch creates or changes, with one row per order. Not thread safe. */
public final class BatchOrderRows {
    private final Long2ObjectHashMap<OrderRow> rowByOrderId = new Long2ObjectHashMap<>();
    /** In id order, which is also their order on disk. */
    private final List<OrderRow> created = new ArrayList<>();

    private final List<OrderRow> changed = new ArrayList<>();
    private final StatusRows statusChanges = new StatusRows();

    /** Creates the row for a newly accepted order. */
    public OrderRow create(final long orderId) {
        final OrderRow row = new OrderRow(orderId, true);
        if (rowByOrderId.put(orderId, row) != null) {
            throw new LedgerFault("order " + orderId + " was accepted twice: the journal is damaged");
        }
        created.add(row);
        return row;
    }

    /** Returns an order's row in this batch, creating a delta if there is none. */
    public OrderRow change(final long orderId) {
        OrderRow row = rowByOrderId.get(orderId);
        if (row == null) {
            row = new OrderRow(orderId, false);
            rowByOrderId.put(orderId, row);
            changed.add(row);
        }
        return row;
    }

    /** Records that an order's latest event is the firing of its trigger. */
    public void onTriggered(final OrderRow row) {
        statusChanges.onTriggered(row);
    }

    int size() {
        return rowByOrderId.size() + statusChanges.size();
    }

    /** Whether the batch creates any order. */
    public boolean hasNew() {
        return !created.isEmpty();
    }

    /** Visits each order that the batch creates. */
    public void forEachCreated(final Consumer<OrderRow> consumer) {
        created.forEach(consumer);
    }

    void clear() {
        rowByOrderId.clear();
        created.clear();
        changed.clear();
        statusChanges.clear();
    }

    /** Prepares the rows for sending. Call once, after the batch's last event. */
    void seal() {
        OrderGroups.form(created);
        // In id order, consecutive updates touch the same pages.
        changed.sort(Comparator.comparingLong(row -> row.orderId));
    }

    /** Sends the new orders as part of the connection's transaction. Reads nothing that earlier batches write. */
    public void writeNew(final Connection connection) throws SQLException {
        OrderInserts.write(connection, created);
    }

    /** Sends the other rows as part of the connection's transaction. All earlier batches must have committed. */
    public void writeChanges(final Connection connection, final Partitions partitions) throws SQLException {
        for (final OrderRow row : created) {
            partitions.created(row.orderId, TimeUnit.NANOSECONDS.toMicros(row.createdAtNs));
        }
        ChangedOrders.write(connection, partitions, changed);
        statusChanges.write(connection, partitions, changed);
    }
}
