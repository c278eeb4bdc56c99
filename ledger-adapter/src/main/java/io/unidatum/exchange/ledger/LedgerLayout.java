package io.unidatum.exchange.ledger;

import io.unidatum.exchange.runtime.postgres.Sql;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Says which tables receive a batch's rows. The original layout stores every row under its released name. The compact
 * layout derives the ledger entries of trades and the endings of new orders, and the released names are views. A batch
 * can be written in either, and the released names then show the same rows.
 *
 * @param firstOrderId the lowest id of an order in the compact layout.
 */
record LedgerLayout(boolean isCompact, long firstOrderId) {
    static final LedgerLayout ORIGINAL = new LedgerLayout(false, Long.MAX_VALUE);

    /** Reads the layout. It cannot change while the transaction has locked the journal position. */
    static LedgerLayout read(final Connection connection) throws SQLException {
        final long firstOrderId = Sql.number(connection, "SELECT coalesce(first_order_id, 0) FROM ledger_layout");
        return firstOrderId == 0 ? ORIGINAL : new LedgerLayout(true, firstOrderId);
    }

    /** Returns the table that receives new orders. */
    StoredOrderTable newOrders() {
        return isCompact ? StoredOrderTable.COMPACT : StoredOrderTable.ORIGINAL;
    }

    StoredOrderTable tableOf(final long orderId) {
        return isCompact && orderId < firstOrderId ? StoredOrderTable.EARLY : newOrders();
    }

    String entryTable() {
        return isCompact ? "entry_rows" : "ledger_entries";
    }

    String statusTable() {
        return isCompact ? "status_rows" : "order_status_changes";
    }
}
