package io.unidatum.exchange.protocol;

/**
 * The versions of the events' encoding that this build knows. Which one is in use is state, switched on by a logged
 * command once all nodes and all readers know it.
 */
public final class EncodingVersions {
    /**
     * JVM property with which a build passes for the next one: it knows one version more, which brings nothing new. For
     * drills of a rolling upgrade.
     */
    public static final String NEXT_BUILD_PROPERTY = "exchange.nextBuild";

    /** The first. */
    public static final int FIRST = 1;

    /** Whether this build passes for the next one. */
    public static final boolean IS_NEXT_BUILD = Boolean.getBoolean(NEXT_BUILD_PROPERTY);

    /** The last that this build knows. */
    public static final int LAST = IS_NEXT_BUILD ? 10 : 9;

    /** The first with spending limits of API keys, order lists, and stops that refuse to trigger at once. */
    public static final int LISTS_AND_LIMITS = 7;

    /** The first with sub-accounts, tiers by volume, rebates, fees of a market's own, and market-maker protection. */
    public static final int FIRMS = 8;

    /** The first with stop-losses that last until they are filled, and with atomic cancel-and-replace. */
    public static final int LASTING_STOPS = 9;

    /** The last version of snapshots; each begins with the switch to a version of the events' encoding. */
    public static final int LAST_SNAPSHOT = 7;

    private EncodingVersions() {}
}
