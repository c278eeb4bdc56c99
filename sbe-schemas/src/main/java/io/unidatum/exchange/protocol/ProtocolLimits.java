package io.unidatum.exchange.protocol;

/** Limits and defaults that several processes must agree on and that the SBE schemas cannot express. */
public final class ProtocolLimits {
    /** Longest grace period of cancel on disconnect, ms. */
    public static final int MAX_GRACE_PERIOD_MS = 300_000;

    /** The same in ns. */
    public static final long MAX_GRACE_PERIOD_NS = MAX_GRACE_PERIOD_MS * 1_000_000L;

    /** Largest id of a logical connection: 18 digits. */
    public static final long MAX_CONNECTION_ID = 999_999_999_999_999_999L;

    /** Version of the binary protocol, which the gateway names in its Challenge. */
    public static final int BINARY_PROTOCOL_VERSION = 1;

    /** Heartbeat intervals after which each side of a binary session gives a silent other side up. */
    public static final int SILENT_INTERVALS = 3;

    /** How long a new exchange keeps its journal at least, ns: 2 days. */
    public static final long DEFAULT_RETENTION_MARGIN_NS = 2 * 86_400_000_000_000L;

    /** How many nodes short of disk space suspend order entry at a new exchange. */
    public static final int DEFAULT_SCARCE_MEMBERS = 2;

    /** Least value of an order in the quote asset, units of 10<sup>-8</sup>: a fee is a whole unit at least. */
    public static final long MIN_NOTIONAL = 1_000;

    /** Most sub-accounts of a firm. */
    public static final int MAX_SUB_ACCOUNTS = 100;

    /** Shortest window of market-maker protection, ns: 1 ms. */
    public static final long MIN_PROTECTION_WINDOW_NS = 1_000_000;

    /** Longest window, and longest timed freeze, of market-maker protection, ns: 1 hour. */
    public static final long MAX_PROTECTION_NS = 3_600_000_000_000L;

    private ProtocolLimits() {}
}
