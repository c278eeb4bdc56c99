package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.book.Prevention;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import java.util.Arrays;

/** Converts self-trade prevention modes between the order book's enum and the protocol's. */
public final class SelfTrades {
    /** The protocol's code for each of the order book's modes, by its ordinal. */
    private static final int[] CODES = Arrays.stream(Prevention.values())
            .mapToInt(mode -> protocol(mode).value())
            .toArray();

    private SelfTrades() {}

    public static int code(final int preventionOrdinal) {
        return CODES[preventionOrdinal];
    }

    public static SelfTradePrevention protocol(final Prevention prevention) {
        return switch (prevention) {
            case CANCEL_NEWEST -> SelfTradePrevention.CANCEL_NEWEST;
            case CANCEL_OLDEST -> SelfTradePrevention.CANCEL_OLDEST;
            case CANCEL_BOTH -> SelfTradePrevention.CANCEL_BOTH;
            case DECREMENT_AND_CANCEL -> SelfTradePrevention.DECREMENT_AND_CANCEL;
        };
    }

    /**
     * Whether a command may have this code. From encoding version 11 on it may be 0, which is what most codecs leave in
     * a field that was not set.
     */
    public static boolean isKnown(final short code, final ExchangeState state) {
        return code == 0
                ? state.allowsUnsetPrevention()
                : SelfTradePrevention.get(code) != SelfTradePrevention.SBE_UNKNOWN;
    }

    /** Decodes a command's {@linkplain #isKnown known} code. Returns NULL_VAL if the sender chose no mode. */
    public static SelfTradePrevention chosen(final short code) {
        return code == 0 ? SelfTradePrevention.NULL_VAL : SelfTradePrevention.get(code);
    }

    /**
     * Converts the protocol's value to the order book's mode. An absent value means cancel-newest. Returns null for an
     * unknown value.
     */
    public static Prevention prevention(final SelfTradePrevention value) {
        return switch (value) {
            case CANCEL_NEWEST, NULL_VAL -> Prevention.CANCEL_NEWEST;
            case CANCEL_OLDEST -> Prevention.CANCEL_OLDEST;
            case CANCEL_BOTH -> Prevention.CANCEL_BOTH;
            case DECREMENT_AND_CANCEL -> Prevention.DECREMENT_AND_CANCEL;
            case SBE_UNKNOWN -> null;
        };
    }

    /**
     * Returns the prevention mode of a stop-loss, which by default cancels its firm's resting order instead of itself.
     */
    public static Prevention ofStopLoss(final SelfTradePrevention value) {
        return value == SelfTradePrevention.NULL_VAL ? Prevention.CANCEL_OLDEST : prevention(value);
    }

    /** Returns the mode of a new order, given its command's {@linkplain #isKnown known} code. */
    public static Prevention ofCommand(
            final short code, final OrderType type, final int flags, final ExchangeState state) {
        final boolean lasts = state.keepsEveryStop() ? OrderTypes.stopsLoss(type) : (flags & OrderFlag.PERSISTENT) != 0;
        return lasts ? ofStopLoss(chosen(code)) : prevention(chosen(code));
    }
}
