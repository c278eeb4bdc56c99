package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.OrderFlagsEncoder;

/** The bits of an order's flags, as defined by the SBE schema. */
final class OrderFlag {
    private static final short NONE = 0;

    static final int POST_ONLY = OrderFlagsEncoder.postOnly(NONE, true);
    static final int REDUCE_ONLY = OrderFlagsEncoder.reduceOnly(NONE, true);
    /** Placed by a mass quote; not accepted in a command. */
    static final int MASS_QUOTE = OrderFlagsEncoder.massQuote(NONE, true);

    static final int REJECT_IF_TRIGGERED = OrderFlagsEncoder.rejectIfTriggered(NONE, true);

    /** Waits for the entry of its list to fill; not accepted in a command. */
    static final int PENDING = OrderFlagsEncoder.pending(NONE, true);

    static final int PERSISTENT = OrderFlagsEncoder.persistent(NONE, true);
    static final int KEEP_ON_DISCONNECT = OrderFlagsEncoder.keepOnDisconnect(NONE, true);

    /** Triggered, and back at the head of the queue because the collar stopped it; not accepted in a command. */
    static final int INTERRUPTED = OrderFlagsEncoder.interrupted(NONE, true);

    /** A triggered stop-loss that waits for liquidity outside the order book; not accepted in a command. */
    static final int STANDBY = OrderFlagsEncoder.standby(NONE, true);

    /** Either bit marks an order outside the book whose trigger has already been reported. */
    static final int SUSPENDED = INTERRUPTED | STANDBY;

    private OrderFlag() {}
}
