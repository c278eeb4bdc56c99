package io.unidatum.exchange.drills.history;

/** What a client asked for. */
public enum Kind {
    NEW,
    /** The cancel of one order. */
    CANCEL,
    /** Another price or quantity of one order. */
    AMEND,
    /** One order by its id; the answer's sequence is the order's last event. */
    READ_ORDER,
    /** All open orders of the account; the answer's sequence is the whole exchange's. */
    READ_OPEN_ORDERS,
    /** All balances of the account; the answer's sequence is the whole exchange's. */
    READ_BALANCE;

    public boolean isRead() {
        return this == READ_ORDER || this == READ_OPEN_ORDERS || this == READ_BALANCE;
    }
}
