package io.unidatum.exchange.gateway.core.orders;

/** The result of offering commands to the cluster. After any but {@link #ADMITTED}, none of them has been sent. */
public enum AdmissionResult {
    ADMITTED,
    /** The caller's API key lacks the permission. */
    NOT_PERMITTED,
    /** The gateway cannot tell yet whether the caller's API key has been revoked. */
    STARTING,
    /** The gateway refuses new orders until it has worked off its load. */
    OVERLOADED,
    /** The batch has more orders than the rate limit allows in a second. */
    BATCH_TOO_LARGE,
    /** The firm's order rate limit is used up. */
    FIRM_RATE_LIMITED,
    /** The gateway's order rate limit is used up. */
    GATEWAY_RATE_LIMITED,
    /** The limit on withdrawals is used up. */
    WITHDRAWALS_RATE_LIMITED,
    /** The limit that this kind of command has in {@link CommandLimits} is used up. */
    KIND_RATE_LIMITED,
    /** The {@link WindowShares} has no room. */
    WINDOW_FULL
}
