package io.unidatum.exchange.protocol;

/** Limits and defaults that several processes must agree on and that the SBE schemas cannot express. */
public final class ProtocolLimits {
    /** Maximum cancel-on-disconnect grace period in ms. */
    public static final int MAX_GRACE_PERIOD_MS = 300_000;

    /** Maximum cancel-on-disconnect grace period in ns. */
    public static final long MAX_GRACE_PERIOD_NS = MAX_GRACE_PERIOD_MS * 1_000_000L;

    /** Largest id of a logical connection: 18 digits. */
    public static final long MAX_CONNECTION_ID = 999_999_999_999_999_999L;

    /** Version of the binary protocol, which the gateway names in its Challenge. */
    public static final int BINARY_PROTOCOL_VERSION = 1;

    /** Number of heartbeat intervals without data after which either side closes a binary session. */
    public static final int SILENT_INTERVALS = 3;

    /** Default minimum journal retention in ns: 2 days. */
    public static final long DEFAULT_RETENTION_MARGIN_NS = 2 * 86_400_000_000_000L;

    /** Default number of nodes that must be low on disk space for order entry to be suspended. */
    public static final int DEFAULT_SCARCE_MEMBERS = 2;

    /**
     * The default and the lowest minimum order value, in 10<sup>-8</sup> of the quote asset. Needed because the
     * smallest fee is one such unit.
     */
    public static final long MIN_NOTIONAL = 1_000;

    /** The default and the highest number of decimals of an asset's deposits and withdrawals. */
    public static final int MAX_ASSET_DECIMALS = 8;

    /** Maximum number of open orders in an instrument whose tick or lot is changed, which happens in one step. */
    public static final int MAX_ORDERS_CONVERTED = 100_000;

    /** How far ahead an instrument's opening can be announced, in ns: 366 days. */
    public static final long MAX_ANNOUNCEMENT_NS = 366 * 86_400_000_000_000L;

    /**
     * Maximum number of resting orders that a fill-or-kill order or a market buy by amount looks at before it trades,
     * from encoding version 12 on. The search may end without a trade, so nothing else would bound its cost. A
     * fill-or-kill order that needs more orders may be decided by the totals of as many price levels.
     */
    public static final int MAX_ORDERS_SEARCHED = 4_096;

    /** Maximum number of sub-accounts per firm. */
    public static final int MAX_SUB_ACCOUNTS = 100;

    /** Minimum market-maker protection window in ns: 1 ms. */
    public static final long MIN_PROTECTION_WINDOW_NS = 1_000_000;

    /** Maximum market-maker protection window and timed freeze in ns: 1 hour. */
    public static final long MAX_PROTECTION_NS = 3_600_000_000_000L;

    /** The longest time in ns by which a command's deadline may lie ahead: 30 s. */
    public static final long MAX_WINDOW_NS = 30_000_000_000L;

    /** How long after its deadline a request with a {@linkplain ValidUntil#window window} is remembered: 25 s. */
    public static final long RETRY_PERIOD_NS = 25_000_000_000L;

    private ProtocolLimits() {}
}
