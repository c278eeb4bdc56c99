package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.OrderFlagsDecoder;
import io.unidatum.exchange.sbe.common.OrderFlagsEncoder;
import io.unidatum.exchange.sbe.common.OrderType;

/**
 * The options that keep a protective order open. They need encoding version 9.
 *
 * @param persistent whether a stop lasts until it is filled, and shrinks as its take profit fills.
 * @param keepOnDisconnect whether cancel-on-disconnect leaves the order open.
 * @deprecated Use {@link OrderSpec}. Kept for programs compiled against earlier releases.
 */
@Deprecated
public record ExitOptions(boolean persistent, boolean keepOnDisconnect) {
    public static final ExitOptions NONE = new ExitOptions(false, false);

    /** Reads the options from the raw bits of an order's flags. */
    public static ExitOptions of(final int flags) {
        final boolean persistent = OrderFlagsDecoder.persistent((short) flags);
        final boolean keepOnDisconnect = OrderFlagsDecoder.keepOnDisconnect((short) flags);
        return persistent || keepOnDisconnect ? new ExitOptions(persistent, keepOnDisconnect) : NONE;
    }

    /** Returns the options of an OCO pair that apply to a leg of the given type. */
    public ExitOptions forLeg(final OrderType type) {
        return new ExitOptions(persistent && OrderTypes.stopsLoss(type), keepOnDisconnect);
    }

    public void encode(final OrderFlagsEncoder flags) {
        flags.persistent(persistent).keepOnDisconnect(keepOnDisconnect);
    }
}
