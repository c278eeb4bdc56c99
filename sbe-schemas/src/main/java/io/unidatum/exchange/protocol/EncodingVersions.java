package io.unidatum.exchange.protocol;

/**
 * The event encoding versions that this build supports. The active version is replicated state. It is activated by a
 * command in the Raft log once all nodes and readers support it.
 */
public final class EncodingVersions {
    /**
     * JVM property for rolling upgrade drills. It makes this build simulate the next one by supporting an additional
     * encoding version with no new features.
     */
    public static final String NEXT_BUILD_PROPERTY = "exchange.nextBuild";

    /** The initial encoding version. */
    public static final int FIRST = 1;

    /** Whether this build simulates the next one. */
    public static final boolean IS_NEXT_BUILD = Boolean.getBoolean(NEXT_BUILD_PROPERTY);

    /** The highest version that this build supports. */
    public static final int LAST = IS_NEXT_BUILD ? 15 : 14;

    /** Adds API key spending limits, order lists, and the rejection of stops that would trigger immediately. */
    public static final int LISTS_AND_LIMITS = 7;

    /** Adds sub-accounts, volume tiers, rebates, per-market fees and market-maker protection. */
    public static final int FIRMS = 8;

    /** Adds stop-losses that persist until filled, and atomic cancel-and-replace. */
    public static final int LASTING_STOPS = 9;

    /** Adds capacity limits that an operator sets, and bounds the deposit ids that the cluster keeps. */
    public static final int CAPACITY = 10;

    /**
     * Adds numbered commands, which travel in groups, and packs the events of a group into one journal frame. Also adds
     * lasting public order ids, results for the levels of mass quotes, orders that follow their latest connection,
     * triggered orders in the book of a running auction, and slices for large mass cancels and mass expiries.
     */
    public static final int GROUPS = 11;

    /** Adds deadlines that start at the client, and keeps one customer or one clock from stopping the others. */
    public static final int DEADLINES = 12;

    /**
     * Adds the listing and delisting of markets, changes of their terms, general halts that restore each market, the
     * description of assets, readable references, moves of the exchange's own funds, and closed accounts.
     */
    public static final int LIFECYCLES = 12;

    /** Adds the cut-off of late cancels, and the rounding of derived prices at a change of tick. */
    public static final int CUTOFFS = 13;

    /**
     * Makes every block cancel the account's orders, keeps transfers to their asset's decimals, and leaves the request
     * id of a refused withdrawal or transfer free. Adds CancelWithdrawal, and a withdrawal's maximum fee to its event.
     * Keeps market orders near a reference price, and lets every stop wait for liquidity. Adds the cancel reason
     * {@code RECOVERY}. Allows more remembered requests, and paces firms at their limit. Adds the commands of a firm's
     * back end.
     */
    public static final int SAFEGUARDS = 14;

    /** The lowest version at which an exchange serves. Older rules exist only to replay stored logs. */
    public static final int MIN_SERVED = CUTOFFS;

    /** The highest snapshot version. Each snapshot version takes effect with a new event encoding version. */
    public static final int LAST_SNAPSHOT = 11;

    private EncodingVersions() {}
}
