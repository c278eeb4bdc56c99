package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.sbe.common.Side;

/** A filter that selects the buy side, the sell side or both. */
public enum OrderSides {
    BUY,
    SELL,
    BOTH;

    /** Translates the protocol's value, of which NULL_VAL means both sides; null if it is unknown. */
    public static OrderSides of(final Side side) {
        return switch (side) {
            case BUY -> BUY;
            case SELL -> SELL;
            case NULL_VAL -> BOTH;
            case SBE_UNKNOWN -> null;
        };
    }

    boolean contains(final boolean isBuy) {
        return this == BOTH || isBuy == (this == BUY);
    }
}
