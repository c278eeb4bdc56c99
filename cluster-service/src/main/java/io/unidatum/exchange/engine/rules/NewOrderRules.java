package io.unidatum.exchange.engine.rules;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.command.OrderFields;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.SelfTrades;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Validates the combinations of fields in a NewOrder, independently of balances and the order book. */
public final class NewOrderRules {

    private NewOrderRules() {}

    /** Bits of {@link OrderFlag} that a command may set. */
    static int knownFlags(final ExchangeState state) {
        return OrderFlag.POST_ONLY
                | OrderFlag.REDUCE_ONLY
                | (state.hasRejectIfTriggered() ? OrderFlag.REJECT_IF_TRIGGERED : 0)
                | (state.hasPersistenceFlags() ? OrderFlag.PERSISTENT | OrderFlag.KEEP_ON_DISCONNECT : 0)
                | (state.keepsEveryStop() ? OrderFlag.SHRINKS : 0);
    }

    /** Whether the side and the self-trade prevention have known values. */
    public static boolean areCodesKnown(final NewOrderDecoder order, final ExchangeState state) {
        // Decoding the side would take a branch that the processor mispredicts for every second order.
        final int side = order.sideRaw();
        return side >= Side.BUY.value()
                && side <= Side.SELL.value()
                && SelfTrades.isKnown(order.selfTradePreventionRaw(), state);
    }

    /** Whether the type, the time in force and all flags have known values. A plain order passes. */
    public static boolean isKindKnown(final NewOrderDecoder order, final ExchangeState state) {
        return order.orderType() != OrderType.SBE_UNKNOWN
                && order.orderType() != OrderType.NULL_VAL
                && order.timeInForce() != TimeInForce.SBE_UNKNOWN
                && order.timeInForce() != TimeInForce.NULL_VAL
                && (order.flags().getRaw() & ~knownFlags(state)) == 0;
    }

    /** Whether the order uses only features of encoding version 1: limit or market, GTC or IOC, and no options. */
    public static boolean isPlain(final NewOrderDecoder order, final OrderFields fields) {
        final OrderType type = order.orderType();
        final TimeInForce timeInForce = order.timeInForce();
        final SelfTradePrevention prevention = SelfTrades.chosen(order.selfTradePreventionRaw());
        return (type == OrderType.LIMIT && (timeInForce == TimeInForce.GTC || timeInForce == TimeInForce.IOC)
                        || type == OrderType.MARKET && timeInForce == TimeInForce.IOC)
                && (prevention == SelfTradePrevention.CANCEL_NEWEST || prevention == SelfTradePrevention.NULL_VAL)
                && !fields.hasOptions();
    }

    /** Whether type, time in force and flags are compatible. */
    public static boolean isSupported(final NewOrderDecoder order, final ExchangeState state) {
        final boolean isStop = OrderTypes.stopsLoss(order.orderType());
        if ((order.flags().getRaw() & OrderFlag.SHRINKING) != 0 && !isStop) {
            return false;
        }
        final boolean isMarketStop = isStop && !OrderTypes.hasLimitPrice(order.orderType());
        if (isMarketStop && OrderTermRules.isImmediate(order.timeInForce()) && !state.keepsEveryStop()) {
            return false;
        }
        return OrderTermRules.isSupported(
                order.orderType(),
                order.timeInForce(),
                (order.flags().getRaw() & OrderFlag.POST_ONLY) != 0,
                order.quoteAmount() != 0);
    }

    /** Checks the limit price, which only some types of order have. */
    public static RejectReason checkPrice(final NewOrderDecoder order, final Instrument instrument) {
        if (OrderTypes.hasLimitPrice(order.orderType())) {
            return OrderRules.checkPrice(instrument, order.price());
        }
        return order.price() == 0 ? RejectReason.NONE : RejectReason.INVALID_PRICE;
    }

    /** Checks the stop price, trailing distance, display quantity and expiry, in this order. A plain order passes. */
    public static RejectReason checkRareTerms(
            final NewOrderDecoder order, final Instrument instrument, final long now) {
        return OrderTermRules.check(
                order.orderType(),
                order.timeInForce(),
                order.quantity(),
                order.stopPrice(),
                trailingOffset(order),
                trailingRate(order),
                order.displayQuantity(),
                order.expireTime(),
                instrument.tickSize(),
                instrument.lotSize(),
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
        return order.trailingOffset() == NewOrderDecoder.trailingOffsetNullValue() ? 0 : order.trailingOffset();
    }

    public static int trailingRate(final NewOrderDecoder order) {
        return order.trailingRate() == NewOrderDecoder.trailingRateNullValue() ? 0 : order.trailingRate();
    }
}
