package io.unidatum.exchange.drills.history;

/** The type of a client request. */
public enum Kind {
    NEW,
    /** Cancels one order. */
    CANCEL,
    /** Changes an order's price or quantity. */
    AMEND,
    /** Reads one order by id. The response carries the sequence of the order's last event. */
    READ_ORDER,
    /** Reads the account's open orders. The response carries the global journal sequence. */
    READ_OPEN_ORDERS,
    /** Reads the account's balances. The response carries the global journal sequence. */
    READ_BALANCE;

    public boolean isRead() {
        return this == READ_ORDER || this == READ_OPEN_ORDERS || this == READ_BALANCE;
    }
}
