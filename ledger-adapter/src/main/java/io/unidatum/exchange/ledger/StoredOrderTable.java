package io.unidatum.exchange.ledger;

/** The tables that store orders. */
enum StoredOrderTable {
    /** All orders in the original layout. */
    ORIGINAL("orders", "orders"),
    /** The same table after the switch, when only its open orders still change. */
    EARLY("early_orders", "orders"),
    /** The orders that were first written after the switch. */
    COMPACT("order_rows", "order_rows");

    final String sqlName;
    /** The table's name in {@code partition_plan} and {@code partitions}. */
    final String planName;

    StoredOrderTable(final String sqlName, final String planName) {
        this.sqlName = sqlName;
        this.planName = planName;
    }
}
