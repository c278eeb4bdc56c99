package io.unidatum.exchange.protocol;

/** Account ids that belong to the exchange. Customers' accounts start at {@link #FIRST_CUSTOMER}. */
public final class ReservedAccounts {
    /** Receives every trading fee. */
    public static final long FEES = 1;

    /** The exchange's own funds. */
    public static final long HOUSE = 2;

    /** The account for the working balance (float) of the clearing wallets. */
    public static final long CLEARING = 3;

    /** The smallest id a customer's account can have. */
    public static final long FIRST_CUSTOMER = 1000;

    /** The accounts that a firm's back end opens have ids from this one up to {@link #FIRST_PERSON}. */
    public static final long FIRST_OF_BACK_END = 500_000_000;

    /** The first account id for self-registered users. The accounts service cannot create lower ids. */
    public static final long FIRST_PERSON = 1_000_000_000;

    /** The first id assigned to sub-accounts. Operators may also use ids in this range for ordinary accounts. */
    public static final long FIRST_SUB_ACCOUNT = 2_000_000_000;

    private ReservedAccounts() {}
}
