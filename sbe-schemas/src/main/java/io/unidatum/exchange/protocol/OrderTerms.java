package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * The former name of {@link OrderTermRules}, which documents the methods.
 *
 * @deprecated Use {@link OrderTermRules}. Kept for programs compiled against earlier releases.
 */
@Deprecated
public final class OrderTerms {
    private OrderTerms() {}

    /** Order fields that are valid only for certain order types. */
    public enum Term {
        PRICE(OrderTermRules.Term.PRICE),
        STOP_PRICE(OrderTermRules.Term.STOP_PRICE),
        TRAILING_DISTANCE(OrderTermRules.Term.TRAILING_DISTANCE),
        DISPLAY_QUANTITY(OrderTermRules.Term.DISPLAY_QUANTITY),
        QUOTE_AMOUNT(OrderTermRules.Term.QUOTE_AMOUNT);

        private final OrderTermRules.Term term;

        Term(final OrderTermRules.Term term) {
            this.term = term;
        }

        public boolean isOf(final OrderType type) {
            return term.isOf(type);
        }
    }

    public static TimeInForce timeInForce(final OrderType type, final TimeInForce requested) {
        return OrderTermRules.timeInForce(type, requested);
    }

    public static boolean mayBeByAmount(final OrderType type, final Side side) {
        return OrderTermRules.mayBeByAmount(type, side);
    }

    public static RejectReason check(
            final OrderType type,
            final TimeInForce timeInForce,
            final long quantity,
            final long stopPrice,
            final long trailingOffset,
            final int trailingRate,
            final long display,
            final long expireTime,
            final long tickSize,
            final long lotSize,
            final long now) {
        return OrderTermRules.check(
                type,
                timeInForce,
                quantity,
                stopPrice,
                trailingOffset,
                trailingRate,
                display,
                expireTime,
                tickSize,
                lotSize,
                now);
    }

    public static boolean isImmediate(final TimeInForce timeInForce) {
        return OrderTermRules.isImmediate(timeInForce);
    }

    public static boolean isSupported(
            final OrderType type, final TimeInForce timeInForce, final boolean postOnly, final boolean byAmount) {
        return OrderTermRules.isSupported(type, timeInForce, postOnly, byAmount);
    }

    public static boolean isStopPriceValid(final OrderType type, final long stopPrice, final long tickSize) {
        return OrderTermRules.isStopPriceValid(type, stopPrice, tickSize);
    }

    public static boolean isTrailingValid(
            final OrderType type, final long offset, final int rate, final long tickSize) {
        return OrderTermRules.isTrailingValid(type, offset, rate, tickSize);
    }

    public static boolean isDisplayValid(
            final OrderType type,
            final TimeInForce timeInForce,
            final long display,
            final long quantity,
            final long lotSize) {
        return OrderTermRules.isDisplayValid(type, timeInForce, display, quantity, lotSize);
    }

    public static boolean isDisplayEnough(final long display, final long quantity) {
        return OrderTermRules.isDisplayEnough(display, quantity);
    }

    public static boolean isExpiryValid(final TimeInForce timeInForce, final long expireTime, final long now) {
        return OrderTermRules.isExpiryValid(timeInForce, expireTime, now);
    }

    /**
     * The former name of {@link #isImmediate}.
     *
     * @deprecated Use {@link OrderTermRules#isImmediate}. Kept for programs compiled against earlier releases.
     */
    @Deprecated
    public static boolean isAtOnce(final TimeInForce timeInForce) {
        return isImmediate(timeInForce);
    }
}
