package io.unidatum.exchange.engine.rules;

import static io.unidatum.exchange.protocol.LittleEndian.getInt;
import static io.unidatum.exchange.protocol.LittleEndian.getLong;
import static io.unidatum.exchange.protocol.LittleEndian.getUnsignedShort;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Validates the combinations of fields in a NewOrder, independently of balances and the order book. What a plain order
 * needs is read directly from the array of the {@link Command}.
 */
public final class NewOrderRules {

    /** The side, type, time in force and self-trade prevention are consecutive bytes, which are read as one word. */
    private static final int CODES = NewOrderDecoder.sideEncodingOffset();

    private static final int TYPE_SHIFT = Byte.SIZE * (NewOrderDecoder.orderTypeEncodingOffset() - CODES);
    private static final int TIME_IN_FORCE_SHIFT = Byte.SIZE * (NewOrderDecoder.timeInForceEncodingOffset() - CODES);
    private static final int PREVENTION_SHIFT =
            Byte.SIZE * (NewOrderDecoder.selfTradePreventionEncodingOffset() - CODES);
    private static final int CANCEL_NEWEST = SelfTradePrevention.CANCEL_NEWEST.value();
    private static final int NO_PREVENTION = SelfTradePrevention.NULL_VAL.value();
    private static final int LIMIT = OrderType.LIMIT.value();
    private static final int GTC = TimeInForce.GTC.value();
    private static final int IOC = TimeInForce.IOC.value();
    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();

    private NewOrderRules() {}

    /** Bits of {@link OrderFlag} that a command may set. */
    static int knownFlags(final ExchangeState state) {
        return OrderFlag.POST_ONLY
                | OrderFlag.REDUCE_ONLY
                | (state.hasRejectIfTriggered() ? OrderFlag.REJECT_IF_TRIGGERED : 0)
                | (state.hasPersistenceFlags() ? OrderFlag.PERSISTENT | OrderFlag.KEEP_ON_DISCONNECT : 0);
    }

    /** Whether every enum field and flag has a known value. */
    public static boolean areEnumsKnown(final NewOrderDecoder order, final ExchangeState state) {
        return order.side() != Side.SBE_UNKNOWN
                && order.side() != Side.NULL_VAL
                && order.orderType() != OrderType.SBE_UNKNOWN
                && order.orderType() != OrderType.NULL_VAL
                && order.timeInForce() != TimeInForce.SBE_UNKNOWN
                && order.timeInForce() != TimeInForce.NULL_VAL
                && SelfTrades.isKnown(order.selfTradePreventionRaw(), state)
                && (order.flags().getRaw() & ~knownFlags(state)) == 0;
    }

    /**
     * Detects the common case: a GTC or IOC limit order with no other options. Only its price, quantity and client
     * order id remain to be checked. Raw bytes are compared because decoding the enums is slower.
     */
    public static boolean isPlainLimit(final NewOrderDecoder order, final int codes) {
        final int side = codes & 0xff;
        final int timeInForce = codes >>> TIME_IN_FORCE_SHIFT & 0xff;
        final int prevention = codes >>> PREVENTION_SHIFT & 0xff;
        return (side == BUY | side == SELL)
                && (codes >>> TYPE_SHIFT & 0xff) == LIMIT
                && (timeInForce == GTC | timeInForce == IOC)
                && (prevention == CANCEL_NEWEST | prevention == NO_PREVENTION)
                && others(order) == 0;
    }

    /** Reads the raw bytes of the order's enums. */
    public static int codes(final NewOrderDecoder order) {
        return getInt(order.buffer().byteArray(), order.offset() + CODES);
    }

    /** The side in {@link #codes} that are known to be valid. */
    public static BookSide side(final int codes) {
        return (codes & 0xff) == BUY ? BookSide.BUY : BookSide.SELL;
    }

    /** The time in force in the {@link #codes} of a plain limit order. */
    public static TimeInForce plainTimeInForce(final int codes) {
        return (codes >>> TIME_IN_FORCE_SHIFT & 0xff) == GTC ? TimeInForce.GTC : TimeInForce.IOC;
    }

    /** Whether the order uses only features of encoding version 1: limit or market, GTC or IOC, and no options. */
    public static boolean isPlain(final NewOrderDecoder order) {
        final OrderType type = order.orderType();
        final TimeInForce timeInForce = order.timeInForce();
        final SelfTradePrevention prevention = SelfTrades.chosen(order.selfTradePreventionRaw());
        return (type == OrderType.LIMIT && (timeInForce == TimeInForce.GTC || timeInForce == TimeInForce.IOC)
                        || type == OrderType.MARKET && timeInForce == TimeInForce.IOC)
                && (prevention == SelfTradePrevention.CANCEL_NEWEST || prevention == SelfTradePrevention.NULL_VAL)
                && others(order) == 0;
    }

    /** Returns zero if no optional field or flag is set. */
    private static long others(final NewOrderDecoder order) {
        final byte[] bytes = order.buffer().byteArray();
        final int at = order.offset();
        return getLong(bytes, at + NewOrderDecoder.stopPriceEncodingOffset())
                | getLong(bytes, at + NewOrderDecoder.displayQuantityEncodingOffset())
                | getLong(bytes, at + NewOrderDecoder.expireTimeEncodingOffset())
                | getLong(bytes, at + NewOrderDecoder.quoteAmountEncodingOffset())
                | getUnsignedShort(bytes, at + NewOrderDecoder.flagsEncodingOffset())
                | trailingOffset(order)
                | trailingRate(order);
    }

    /** Whether type, time in force and flags are compatible. */
    public static boolean isSupported(final NewOrderDecoder order) {
        if (order.flags().persistent() && !OrderTypes.stopsLoss(order.orderType())) {
            return false;
        }
        return OrderTermRules.isSupported(
                order.orderType(),
                order.timeInForce(),
                (order.flags().getRaw() & OrderFlag.POST_ONLY) != 0,
                order.quoteAmount() != 0);
    }

    /** Checks the price, stop price, trailing distance, display quantity and expiry, in this order. */
    public static RejectReason checkPrices(final NewOrderDecoder order, final Instrument instrument, final long now) {
        final OrderType type = order.orderType();
        RejectReason reason = RejectReason.NONE;
        if (OrderTypes.hasLimitPrice(type)) {
            reason = OrderRules.checkPrice(instrument, order.price());
        } else if (order.price() != 0) {
            reason = RejectReason.INVALID_PRICE;
        }
        if (reason != RejectReason.NONE) {
            return reason;
        }
        return OrderTermRules.check(
                type,
                order.timeInForce(),
                order.quantity(),
                order.stopPrice(),
                trailingOffset(order),
                trailingRate(order),
                order.displayQuantity(),
                order.expireTime(),
                instrument.tickSize,
                instrument.lotSize,
                now);
    }

    /** Checks the order's size, which is either a quantity or a quote amount. */
    public static RejectReason checkQuantity(final NewOrderDecoder order, final Instrument instrument) {
        if (order.quoteAmount() == 0) {
            return OrderRules.checkQuantity(instrument, order.quantity());
        }
        final boolean valid = OrderTermRules.mayBeByAmount(order.orderType(), order.side())
                && order.quantity() == 0
                && order.quoteAmount() > 0;
        return valid ? RejectReason.NONE : RejectReason.INVALID_QUOTE_AMOUNT;
    }

    public static long trailingOffset(final NewOrderDecoder order) {
        if (order.actingVersion() < NewOrderDecoder.trailingOffsetSinceVersion()) {
            return 0;
        }
        final long offset =
                getLong(order.buffer().byteArray(), order.offset() + NewOrderDecoder.trailingOffsetEncodingOffset());
        return offset == NewOrderDecoder.trailingOffsetNullValue() ? 0 : offset;
    }

    public static int trailingRate(final NewOrderDecoder order) {
        if (order.actingVersion() < NewOrderDecoder.trailingRateSinceVersion()) {
            return 0;
        }
        final int rate =
                getInt(order.buffer().byteArray(), order.offset() + NewOrderDecoder.trailingRateEncodingOffset());
        return rate == NewOrderDecoder.trailingRateNullValue() ? 0 : rate;
    }
}
