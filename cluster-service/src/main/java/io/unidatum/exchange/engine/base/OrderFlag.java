package io.unidatum.exchange.engine.base;

import io.unidatum.exchange.sbe.common.OrderFlagsEncoder;

/** The bits of an order's flags, as defined by the SBE schema. */
public final class OrderFlag {
    private static final short NONE = 0;

    public static final int POST_ONLY = OrderFlagsEncoder.postOnly(NONE, true);
    public static final int REDUCE_ONLY = OrderFlagsEncoder.reduceOnly(NONE, true);
    /** Marks an order placed by a mass quote. Commands may not set this flag. */
    public static final int MASS_QUOTE = OrderFlagsEncoder.massQuote(NONE, true);

    public static final int REJECT_IF_TRIGGERED = OrderFlagsEncoder.rejectIfTriggered(NONE, true);

    /** Marks an order that waits for the entry of its list to fill. Commands may not set this flag. */
    public static final int PENDING = OrderFlagsEncoder.pending(NONE, true);

    public static final int PERSISTENT = OrderFlagsEncoder.persistent(NONE, true);
    public static final int SHRINKS = OrderFlagsEncoder.shrinks(NONE, true);

    /** Either bit makes a stop shrink as its take profit fills. Only a stop may have them. */
    public static final int SHRINKING = PERSISTENT | SHRINKS;

    public static final int KEEP_ON_DISCONNECT = OrderFlagsEncoder.keepOnDisconnect(NONE, true);

    /**
     * Marks a triggered order that the price collar stopped and returned to the head of the execution queue. Commands
     * may not set this flag.
     */
    public static final int INTERRUPTED = OrderFlagsEncoder.interrupted(NONE, true);

    /** Marks a triggered stop that waits for liquidity outside the order book. Commands may not set this flag. */
    public static final int STANDBY = OrderFlagsEncoder.standby(NONE, true);

    /** Either bit marks an order outside the book whose trigger has already been reported. */
    public static final int SUSPENDED = INTERRUPTED | STANDBY;

    /** Options of a mass quote, which its orders do not inherit. */
    public static final int REPORT_LEVELS = OrderFlagsEncoder.reportLevels(NONE, true);

    public static final int SKIP_CROSSING = OrderFlagsEncoder.skipCrossing(NONE, true);

    private OrderFlag() {}
}
