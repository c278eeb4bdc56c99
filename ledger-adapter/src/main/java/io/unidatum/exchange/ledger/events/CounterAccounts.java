package io.unidatum.exchange.ledger.events;

/**
 * The contra accounts for funds that enter or leave the exchange. They exist only in ledger entries, and their ids are
 * negative so that they cannot collide with real accounts.
 */
public final class CounterAccounts {
    public static final long DEPOSITS = -1;

    /** The contra account for operators' adjustments. */
    public static final long ADJUSTMENTS = -2;

    public static final long WITHDRAWALS = -3;

    private CounterAccounts() {}
}
