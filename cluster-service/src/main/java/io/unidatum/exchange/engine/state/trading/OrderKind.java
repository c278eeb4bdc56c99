package io.unidatum.exchange.engine.state.trading;

import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;

/** An order's type and time in force, as the protocol's codes, and whether they let its remainder rest. */
public record OrderKind(int typeCode, int timeInForceCode, boolean mayRest) {
    private static final OrderKind[][] ALL = new OrderKind[OrderType.values().length][TimeInForce.values().length];

    static {
        for (final OrderType type : OrderType.values()) {
            for (final TimeInForce timeInForce : TimeInForce.values()) {
                final boolean isImmediate = timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK;
                ALL[type.ordinal()][timeInForce.ordinal()] = new OrderKind(
                        type.value(), timeInForce.value(), !isImmediate && OrderTypes.hasLimitPrice(type));
            }
        }
    }

    public static final OrderKind LIMIT_GTC = of(OrderType.LIMIT, TimeInForce.GTC);

    /** Does not allocate. */
    public static OrderKind of(final OrderType type, final TimeInForce timeInForce) {
        return ALL[type.ordinal()][timeInForce.ordinal()];
    }
}
