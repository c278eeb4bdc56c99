package io.unidatum.exchange.ledger.rows;

/** The tables that store orders. */
enum StoredOrderTable {
    /** The orders that earlier releases wrote in the original layout. Only the open ones still change. */
    EARLY("early_orders", "orders"),
    /** All other orders. */
    COMPACT("order_rows", "order_rows");

    final String sqlName;
    /** The table's name in {@code partition_plan} and {@code partitions}. */
    final String planName;

    StoredOrderTable(final String sqlName, final String planName) {
        this.sqlName = sqlName;
        this.planName = planName;
    }
}
