package io.unidatum.exchange.book;

/** A live, read-only view of the orders on one side at one price. */
public interface BookLevel {
    /** Price of the level. */
    long price();

    /** Visible open quantity of all its orders. */
    long quantity();

    /** Hidden open quantity of the level's iceberg orders. */
    long hidden();

    /** Number of orders at this level. */
    int orderCount();
}
