package io.unidatum.exchange.gateway.protocol.fix.message;

import io.unidatum.exchange.gateway.api.Times;
import io.unidatum.exchange.protocol.Decimal8;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import quickfix.FieldMap;
import quickfix.Message;
import quickfix.field.MsgType;

/** Converts amounts, times and order terms to FIX field values. Stateless. */
public final class FixValues {
    private FixValues() {}

    /** Writes a price or an amount, given in units of 10<sup>-8</sup>. */
    public static String decimal(final long value) {
        return Decimal8.format(value);
    }

    /** Sets a timestamp field from a cluster time in ns. */
    public static void putTime(final FieldMap fields, final int field, final long timeNs) {
        // FIX writes 2026-01-31T12:00:00.123456Z as 20260131-12:00:00.123456.
        final String iso = Times.text(timeNs);
        final StringBuilder text = new StringBuilder(iso.length());
        text.append(iso, 0, 4).append(iso, 5, 7).append(iso, 8, 10).append('-').append(iso, 11, iso.length() - 1);
        fields.setString(field, text.toString());
    }

    public static Message message(final String type) {
        final Message message = new PlainMessage();
        message.getHeader().setString(MsgType.FIELD, type);
        return message;
    }

    /** MsgType (35); empty if it is missing. */
    public static String typeOf(final Message message) {
        return message.getHeader().getOptionalString(MsgType.FIELD).orElse("");
    }

    /** Whether a flag is present and set to Y. */
    public static boolean isYes(final FieldMap fields, final int flag) {
        return fields.getOptionalString(flag).orElse("N").equals("Y");
    }

    /** The character for Side (54). */
    public static char side(final Side side) {
        return side == Side.BUY ? '1' : '2';
    }

    /** Returns OrdType (40). All conditional orders map to stop types, whatever their trigger direction. */
    public static char type(final OrderType type) {
        if (OrderTypes.isConditional(type)) {
            return OrderTypes.hasLimitPrice(type) ? '4' : '3';
        }
        return type == OrderType.MARKET ? '1' : '2';
    }

    /** The character for TimeInForce (59). */
    public static char timeInForce(final TimeInForce timeInForce) {
        return switch (timeInForce) {
            case DAY -> '0';
            case IOC -> '3';
            case FOK -> '4';
            case GTD -> '6';
            default -> '1';
        };
    }

    /** The character for SelfTradePreventionMode (25001). */
    public static char prevention(final SelfTradePrevention prevention) {
        return switch (prevention) {
            case CANCEL_OLDEST -> '3';
            case CANCEL_BOTH -> '4';
            case DECREMENT_AND_CANCEL -> '5';
            default -> '2';
        };
    }

    /** TriggerPriceDirection (1109): U if the order waits for the price to rise, else D. */
    public static char direction(final OrderType type, final Side side) {
        return OrderTypes.waitsForRise(type, side == Side.BUY) ? 'U' : 'D';
    }

    /** Returns OrdStatus (39). An order cancelled by the exchange rather than its owner is reported as expired. */
    public static char status(final OrderStatus status, final boolean isByOwner) {
        return switch (status) {
            case PARTIALLY_FILLED -> '1';
            case FILLED -> '2';
            case CANCELLED -> isByOwner ? '4' : 'C';
            case REJECTED -> '8';
            case EXPIRED -> 'C';
            default -> '0';
        };
    }
}
