package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Which terms of a new order go together, whatever the state of the exchange: for the state machine, and for whoever
 * tells what it would say. Prices and quantities in units of 10<sup>-8</sup>; 0 is none.
 */
public final class OrderTerms {
    /** One order that takes all of an iceberg is as many trades. */
    private static final int MAX_ICEBERG_PARTS = 100;

    private static final int MAX_TRAILING_RATE = 999_999;

    private OrderTerms() {}

    /** What orders of some types say, and others must not. */
    public enum Term {
        /** The limit. */
        PRICE(OrderType.LIMIT, OrderType.STOP_LIMIT, OrderType.TAKE_PROFIT_LIMIT),
        /** What the last price must reach. */
        STOP_PRICE(OrderType.STOP, OrderType.STOP_LIMIT, OrderType.TAKE_PROFIT, OrderType.TAKE_PROFIT_LIMIT),
        /** How far behind the last price the trigger follows. */
        TRAILING_DISTANCE(OrderType.TRAILING_STOP),
        /** How much of an iceberg is seen. */
        DISPLAY_QUANTITY(OrderType.LIMIT),
        /** What to trade for, in place of a quantity. */
        QUOTE_AMOUNT(OrderType.MARKET);

        private final long types;

        Term(final OrderType... types) {
            long bits = 0;
            for (final OrderType type : types) {
                bits |= 1L << type.ordinal();
            }
            this.types = bits;
        }

        /** Whether orders of a type have it. */
        public boolean isOf(final OrderType type) {
            return (types >>> type.ordinal() & 1) != 0;
        }
    }

    /** How long an order lasts. Many clients say GTC everywhere: a market order never rests, so IOC is meant. */
    public static TimeInForce timeInForce(final OrderType type, final TimeInForce said) {
        return type == OrderType.MARKET && said == TimeInForce.GTC ? TimeInForce.IOC : said;
    }

    /** Whether an order may have a quote amount in place of its quantity: who sells says how much. */
    public static boolean mayBeByAmount(final OrderType type, final Side side) {
        return Term.QUOTE_AMOUNT.isOf(type) && side == Side.BUY;
    }

    /** Why an order's terms, price and quantity aside, must be refused at a time in ns; NONE if nothing is wrong. */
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

    /** Whether an order executes at once as far as it can, and never rests. */
    public static boolean isAtOnce(final TimeInForce timeInForce) {
        return timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK;
    }

    /** Whether type, time in force and flags go together. */
    public static boolean isSupported(
            final OrderType type, final TimeInForce timeInForce, final boolean postOnly, final boolean byAmount) {
        final boolean atOnce = isAtOnce(timeInForce);
        final boolean fits =
                switch (type) {
                    case MARKET -> atOnce && (timeInForce == TimeInForce.IOC || !byAmount) && !postOnly;
                    case STOP, TAKE_PROFIT, TRAILING_STOP -> !atOnce && !postOnly;
                    default -> true;
                };
        return fits && !(postOnly && atOnce);
    }

    /** Whether a stop price is there if the type needs one, and on the tick. */
    public static boolean isStopPriceValid(final OrderType type, final long stopPrice, final long tickSize) {
        return Term.STOP_PRICE.isOf(type) ? stopPrice > 0 && stopPrice % tickSize == 0 : stopPrice == 0;
    }

    /** Whether a trailing stop, and no other type, has one distance: a price on the tick, or parts per million. */
    public static boolean isTrailingValid(
            final OrderType type, final long offset, final int rate, final long tickSize) {
        if (!Term.TRAILING_DISTANCE.isOf(type)) {
            return offset == 0 && rate == 0;
        }
        return offset == 0 ? rate > 0 && rate <= MAX_TRAILING_RATE : rate == 0 && offset > 0 && offset % tickSize == 0;
    }

    /** Whether an order may be an iceberg, and shows a whole number of lots that is not too small. */
    public static boolean isDisplayValid(
            final OrderType type,
            final TimeInForce timeInForce,
            final long display,
            final long quantity,
            final long lotSize) {
        return display == 0
                || Term.DISPLAY_QUANTITY.isOf(type)
                        && !isAtOnce(timeInForce)
                        && display > 0
                        && display % lotSize == 0
                        && display < quantity
                        && isDisplayEnough(display, quantity);
    }

    /** Whether an iceberg needs no more parts than it may have. Both quantities are above 0. */
    public static boolean isDisplayEnough(final long display, final long quantity) {
        return (quantity - 1) / MAX_ICEBERG_PARTS < display;
    }

    /** Whether an order that is good till a time, and no other, has one that is still to come. */
    public static boolean isExpiryValid(final TimeInForce timeInForce, final long expireTime, final long now) {
        return timeInForce == TimeInForce.GTD ? expireTime > now : expireTime == 0;
    }
}
