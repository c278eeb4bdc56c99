package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Stateless validation of a new order's terms, shared by the state machine and by code that predicts its response.
 * Prices and quantities are in units of 10<sup>-8</sup>; 0 means not set.
 */
public final class OrderTermRules {
    /** Bounds the number of trades that one taker can generate against a single iceberg. */
    private static final int MAX_ICEBERG_PARTS = 100;

    private static final int MAX_TRAILING_RATE = 999_999;

    private OrderTermRules() {}

    /** Order fields that are valid only for certain order types. */
    public enum Term {
        /** The limit price. */
        PRICE(OrderType.LIMIT, OrderType.STOP_LIMIT, OrderType.TAKE_PROFIT_LIMIT),
        /** The last trade price at which the order triggers. */
        STOP_PRICE(OrderType.STOP, OrderType.STOP_LIMIT, OrderType.TAKE_PROFIT, OrderType.TAKE_PROFIT_LIMIT),
        /** The distance by which the trigger trails the last price. */
        TRAILING_DISTANCE(OrderType.TRAILING_STOP),
        /** The visible quantity of an iceberg. */
        DISPLAY_QUANTITY(OrderType.LIMIT),
        /** The quote amount to spend, given instead of a quantity. */
        QUOTE_AMOUNT(OrderType.MARKET);

        private final long types;

        Term(final OrderType... types) {
            long bits = 0;
            for (final OrderType type : types) {
                bits |= 1L << type.ordinal();
            }
            this.types = bits;
        }

        /** Whether this field applies to an order type. */
        public boolean isOf(final OrderType type) {
            return (types >>> type.ordinal() & 1) != 0;
        }
    }

    /** Returns the effective time in force. Many clients always send GTC, which means IOC for a market order. */
    public static TimeInForce timeInForce(final OrderType type, final TimeInForce requested) {
        return type == OrderType.MARKET && requested == TimeInForce.GTC ? TimeInForce.IOC : requested;
    }

    /** Whether an order may specify a quote amount instead of a quantity. Only market buys may. */
    public static boolean mayBeByAmount(final OrderType type, final Side side) {
        return Term.QUOTE_AMOUNT.isOf(type) && side == Side.BUY;
    }

    /** Validates the terms other than price and quantity at time {@code now} (ns). Returns NONE if they are valid. */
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
        if (!isStopPriceValid(type, stopPrice, tickSize)) {
            return RejectReason.INVALID_STOP_PRICE;
        }
        if (!isTrailingValid(type, trailingOffset, trailingRate, tickSize)) {
            return RejectReason.INVALID_TRAILING_OFFSET;
        }
        if (!isDisplayValid(type, timeInForce, display, quantity, lotSize)) {
            return RejectReason.INVALID_DISPLAY_QUANTITY;
        }
        return isExpiryValid(timeInForce, expireTime, now) ? RejectReason.NONE : RejectReason.INVALID_EXPIRE_TIME;
    }

    /** Whether the time in force is immediate (IOC or FOK), so that the order never rests. */
    public static boolean isImmediate(final TimeInForce timeInForce) {
        return timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK;
    }

    /** Whether the combination of type, time in force and flags is supported. */
    public static boolean isSupported(
            final OrderType type, final TimeInForce timeInForce, final boolean postOnly, final boolean byAmount) {
        final boolean atOnce = isImmediate(timeInForce);
        final boolean fits =
                switch (type) {
                    case MARKET -> atOnce && (timeInForce == TimeInForce.IOC || !byAmount) && !postOnly;
                    case STOP, TRAILING_STOP -> !postOnly;
                    case TAKE_PROFIT -> !atOnce && !postOnly;
                    default -> true;
                };
        return fits && !(postOnly && atOnce);
    }

    /** Checks that the stop price is a positive multiple of the tick size if the type needs one, and 0 otherwise. */
    public static boolean isStopPriceValid(final OrderType type, final long stopPrice, final long tickSize) {
        return Term.STOP_PRICE.isOf(type) ? stopPrice > 0 && stopPrice % tickSize == 0 : stopPrice == 0;
    }

    /** Checks that a trailing stop has either a tick-aligned offset or a rate in ppm, and other types have neither. */
    public static boolean isTrailingValid(
            final OrderType type, final long offset, final int rate, final long tickSize) {
        if (!Term.TRAILING_DISTANCE.isOf(type)) {
            return offset == 0 && rate == 0;
        }
        return offset == 0 ? rate > 0 && rate <= MAX_TRAILING_RATE : rate == 0 && offset > 0 && offset % tickSize == 0;
    }

    /** Checks that a display quantity, if set, is allowed for the order, is in whole lots, and is within range. */
    public static boolean isDisplayValid(
            final OrderType type,
            final TimeInForce timeInForce,
            final long display,
            final long quantity,
            final long lotSize) {
        return display == 0
                || Term.DISPLAY_QUANTITY.isOf(type)
                        && !isImmediate(timeInForce)
                        && display > 0
                        && display % lotSize == 0
                        && display < quantity
                        && isDisplayEnough(display, quantity);
    }

    /** Whether an iceberg stays within the maximum number of slices. Both quantities must be positive. */
    public static boolean isDisplayEnough(final long display, final long quantity) {
        return (quantity - 1) / MAX_ICEBERG_PARTS < display;
    }

    /** Checks that a GTD order expires in the future, and that other orders have no expiry time. */
    public static boolean isExpiryValid(final TimeInForce timeInForce, final long expireTime, final long now) {
        return timeInForce == TimeInForce.GTD ? expireTime > now : expireTime == 0;
    }
}
