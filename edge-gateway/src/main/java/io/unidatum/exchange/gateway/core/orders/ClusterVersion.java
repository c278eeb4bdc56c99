package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.protocol.EncodingVersions;

/**
 * The encoding version that the cluster uses, as the read model last saw it, and what it supports. Data of any release
 * opens at its own version, so it can be far older than the nodes' build. Thread safe.
 */
public final class ClusterVersion {
    private static final int MIN_NOTIONAL = 6;

    private volatile int encodingVersion;

    public void update(final int version) {
        encodingVersion = version;
    }

    int encodingVersion() {
        return encodingVersion;
    }

    boolean checksMinNotional() {
        return encodingVersion >= MIN_NOTIONAL;
    }

    /** Whether the cluster supports order lists and spending limits. */
    public boolean supportsLists() {
        return encodingVersion >= EncodingVersions.LISTS_AND_LIMITS;
    }

    /** Whether the cluster itself rejects stops that would trigger at once. */
    boolean checksTriggers() {
        return encodingVersion >= EncodingVersions.LISTS_AND_LIMITS;
    }

    /** Whether the cluster supports exit options and amendments of linked exits. */
    boolean supportsLastingStops() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether the cluster cancels and replaces an order in one command. */
    public boolean replacesAtomically() {
        return encodingVersion >= EncodingVersions.LASTING_STOPS;
    }

    /** Whether every stop waits for liquidity, and a stop can shrink without being persistent. */
    public boolean keepsEveryStop() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether the cluster takes requests to cancel a withdrawal. */
    public boolean cancelsWithdrawals() {
        return encodingVersion >= EncodingVersions.SAFEGUARDS;
    }

    /** Whether the cluster enforces deadlines, and lets a late mass cancel spare newer orders. */
    public boolean supportsDeadlines() {
        return encodingVersion >= EncodingVersions.DEADLINES;
    }
}
