package io.unidatum.exchange.protocol;

/** Account ids that belong to the exchange. Customers' accounts start at {@link #FIRST_CUSTOMER}. */
public final class ReservedAccounts {
    /** Receives every trading fee. */
    public static final long FEES = 1;

    /** The exchange's own funds. */
    public static final long HOUSE = 2;

    /** Float of the clearing wallets. */
    public static final long CLEARING = 3;

    /** The smallest id a customer's account can have. */
    public static final long FIRST_CUSTOMER = 1000;

    /** From here on accounts are of people who signed up by themselves; the process that serves them opens no other. */
    public static final long FIRST_PERSON = 1_000_000_000;

    /** Sub-accounts are numbered from here. An id alone does not make one: operators may give any to an account. */
    public static final long FIRST_SUB_ACCOUNT = 2_000_000_000;

    private ReservedAccounts() {}
}
