package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.InstrumentStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** Predicates that classify order types. */
public final class OrderTypes {
    /** All types. */
    public static final Set<OrderType> ALL =
            Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(OrderType.SBE_UNKNOWN, OrderType.NULL_VAL)));

    private OrderTypes() {}

    /** Whether orders of a type have a limit price; the others are or become market orders, and never rest. */
    public static boolean hasLimitPrice(final OrderType type) {
        return OrderTermRules.Term.PRICE.isOf(type);
    }

    /** Whether orders of a type wait for a trigger before they enter the market. */
    public static boolean isConditional(final OrderType type) {
        return switch (type) {
            case STOP, STOP_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT, TRAILING_STOP -> true;
            default -> false;
        };
    }

    /** Whether orders of a type specify a stop price. A trailing stop does not: its trigger is computed. */
    public static boolean hasStopPrice(final OrderType type) {
        return OrderTermRules.Term.STOP_PRICE.isOf(type);
    }

    /**
     * Whether a conditional order triggers on a rising price, as buy stops and sell take-profits do. The others trigger
     * on a falling price.
     */
    public static boolean waitsForRise(final OrderType type, final boolean isBuy) {
        return isBuy != takesProfit(type);
    }

    /** Whether the type is a take-profit, which triggers on a favourable price move. */
    public static boolean takesProfit(final OrderType type) {
        return type == OrderType.TAKE_PROFIT || type == OrderType.TAKE_PROFIT_LIMIT;
    }

    /** Whether the type is a stop-loss, which triggers on an adverse price move. */
    public static boolean stopsLoss(final OrderType type) {
        return isConditional(type) && !takesProfit(type);
    }

    /** Whether triggered orders may enter a market with this status. If not, they remain pending. */
    public static boolean acceptsTriggeredOrders(final InstrumentStatus status) {
        return status == InstrumentStatus.OPEN || status == InstrumentStatus.POST_ONLY;
    }
}
