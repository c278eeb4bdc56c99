package io.unidatum.exchange.protocol;

import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderFlagsDecoder;
import io.unidatum.exchange.sbe.common.OrderFlagsEncoder;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;

/**
 * The terms of an order: what a trader asks for, or what is in force after the exchange has accepted or amended it.
 * {@link OrderState} holds the order's progress. Create one with {@link #builder()}, which checks nothing.
 *
 * <p>Prices, quantities and amounts are in units of 10<sup>-8</sup>, and 0 means that a term is not set.
 *
 * @param prevention the self-trade prevention mode; NULL_VAL for the default.
 * @param flags the bits of an {@code OrderFlags} set, which {@link #postOnly()} and the methods beside it read.
 * @param price the limit price. An order that executes at market gets its protection price when it is accepted.
 * @param quantity the total quantity, including the filled part. An order by amount gets it when it is accepted.
 * @param clientOrderId empty if none was given.
 * @param stopPrice the trigger price; for a trailing stop, the initial trigger until it fires, then the final one.
 * @param displayQuantity the visible quantity of an iceberg.
 * @param expireTime cluster time, in ns.
 * @param quoteAmount the amount that a market order is to trade, given instead of a quantity.
 * @param trailingOffset a trailing stop's distance as a price.
 * @param trailingRate a trailing stop's distance in parts per million.
 * @param linkedOrderId the other leg of an accepted OCO pair.
 * @param list the list with which the order was accepted; see also {@link #listOf}.
 */
public record OrderSpec(
        int instrumentId,
        Side side,
        OrderType type,
        TimeInForce timeInForce,
        SelfTradePrevention prevention,
        short flags,
        long price,
        long quantity,
        String clientOrderId,
        long stopPrice,
        long displayQuantity,
        long expireTime,
        long quoteAmount,
        long trailingOffset,
        int trailingRate,
        long linkedOrderId,
        OrderListing list) {
    /** Clients give a trailing rate in basis points. */
    public static final int PPM_PER_BIP = 100;

    /** Has no term set. Its side, type and time in force are null. */
    public static final OrderSpec NONE = builder().build();

    /** Returns a builder with no term set. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns a builder that starts with these terms. */
    public Builder toBuilder() {
        return new Builder()
                .instrumentId(instrumentId)
                .side(side)
                .type(type)
                .timeInForce(timeInForce)
                .prevention(prevention)
                .flags(flags)
                .price(price)
                .quantity(quantity)
                .clientOrderId(clientOrderId)
                .stopPrice(stopPrice)
                .displayQuantity(displayQuantity)
                .expireTime(expireTime)
                .quoteAmount(quoteAmount)
                .trailingOffset(trailingOffset)
                .trailingRate(trailingRate)
                .linkedOrderId(linkedOrderId)
                .list(list);
    }

    /** Whether the order must not take liquidity. */
    public boolean postOnly() {
        return OrderFlagsDecoder.postOnly(flags);
    }

    /** Whether the order must not make the position larger. */
    public boolean reduceOnly() {
        return OrderFlagsDecoder.reduceOnly(flags);
    }

    /** Whether a mass quote placed the order. */
    public boolean massQuote() {
        return OrderFlagsDecoder.massQuote(flags);
    }

    /** Whether a conditional order is rejected if the last price has already reached its stop price. */
    public boolean rejectIfTriggered() {
        return OrderFlagsDecoder.rejectIfTriggered(flags);
    }

    /** Whether a stop shrinks as its take-profit fills, and stays open if the take-profit is cancelled. */
    public boolean persistent() {
        return OrderFlagsDecoder.persistent(flags);
    }

    /** Whether a stop shrinks as its take-profit fills, although it need not be {@link #persistent}. */
    public boolean shrinks() {
        return OrderFlagsDecoder.shrinks(flags);
    }

    /** Whether cancel-on-disconnect leaves the order open. */
    public boolean keepOnDisconnect() {
        return OrderFlagsDecoder.keepOnDisconnect(flags);
    }

    /** Returns these terms with or without the reject-if-triggered flag, which only a conditional order gets. */
    public OrderSpec rejectingIfTriggered(final boolean rejects) {
        final short bits = OrderFlagsEncoder.rejectIfTriggered(flags, rejects && OrderTypes.isConditional(type));
        return bits == flags ? this : toBuilder().flags(bits).build();
    }

    /** The trailing rate in whole basis points. */
    public int trailingBips() {
        return trailingRate / PPM_PER_BIP;
    }

    /** The self-trade prevention mode, with the default in place of NULL_VAL. */
    public SelfTradePrevention preventionOrDefault() {
        return prevention == SelfTradePrevention.NULL_VAL ? SelfTradePrevention.CANCEL_NEWEST : prevention;
    }

    /**
     * Whether the order is the stop leg of an OCO pair. The first leg holds the funds for both legs, and the pair is
     * counted as one order.
     */
    public boolean isSecondLeg(final long orderId) {
        return linkedOrderId != 0 && linkedOrderId < orderId;
    }

    /**
     * Returns the list of the order with these terms, synthesising one for a plain OCO pair. Its id is 0 if there is
     * none.
     */
    public OrderListing listOf(final long orderId) {
        return list.id() != 0 || linkedOrderId == 0
                ? list
                : new OrderListing(Math.min(linkedOrderId, orderId), ListType.OCO, 2, "");
    }

    /** Collects the terms of an {@link OrderSpec} by name. Not thread safe. */
    public static final class Builder {
        private static final int STATE_FLAGS = OrderFlagsEncoder.pending((short) 0, true)
                | OrderFlagsEncoder.interrupted((short) 0, true)
                | OrderFlagsEncoder.standby((short) 0, true);

        private int instrumentId;
        private Side side;
        private OrderType type;
        private TimeInForce timeInForce;
        private SelfTradePrevention prevention = SelfTradePrevention.NULL_VAL;
        private short flags;
        private long price;
        private long quantity;
        private String clientOrderId = "";
        private long stopPrice;
        private long displayQuantity;
        private long expireTime;
        private long quoteAmount;
        private long trailingOffset;
        private int trailingRate;
        private long linkedOrderId;
        private OrderListing list = OrderListing.NONE;

        private Builder() {}

        public Builder instrumentId(final int value) {
            instrumentId = value;
            return this;
        }

        public Builder side(final Side value) {
            side = value;
            return this;
        }

        public Builder type(final OrderType value) {
            type = value;
            return this;
        }

        public Builder timeInForce(final TimeInForce value) {
            timeInForce = value;
            return this;
        }

        public Builder prevention(final SelfTradePrevention value) {
            prevention = value;
            return this;
        }

        /** Replaces all flags by the bits of an {@code OrderFlags} set, except those that describe an order's state. */
        public Builder flags(final int bits) {
            flags = (short) (bits & ~STATE_FLAGS);
            return this;
        }

        public Builder postOnly(final boolean value) {
            flags = OrderFlagsEncoder.postOnly(flags, value);
            return this;
        }

        public Builder reduceOnly(final boolean value) {
            flags = OrderFlagsEncoder.reduceOnly(flags, value);
            return this;
        }

        public Builder persistent(final boolean value) {
            flags = OrderFlagsEncoder.persistent(flags, value);
            return this;
        }

        public Builder shrinks(final boolean value) {
            flags = OrderFlagsEncoder.shrinks(flags, value);
            return this;
        }

        public Builder keepOnDisconnect(final boolean value) {
            flags = OrderFlagsEncoder.keepOnDisconnect(flags, value);
            return this;
        }

        public Builder price(final long value) {
            price = value;
            return this;
        }

        public Builder quantity(final long value) {
            quantity = value;
            return this;
        }

        public Builder clientOrderId(final String value) {
            clientOrderId = value;
            return this;
        }

        public Builder stopPrice(final long value) {
            stopPrice = value;
            return this;
        }

        public Builder displayQuantity(final long value) {
            displayQuantity = value;
            return this;
        }

        public Builder expireTime(final long value) {
            expireTime = value;
            return this;
        }

        public Builder quoteAmount(final long value) {
            quoteAmount = value;
            return this;
        }

        public Builder trailingOffset(final long value) {
            trailingOffset = value;
            return this;
        }

        public Builder trailingRate(final int value) {
            trailingRate = value;
            return this;
        }

        public Builder linkedOrderId(final long value) {
            linkedOrderId = value;
            return this;
        }

        public Builder list(final OrderListing value) {
            list = value;
            return this;
        }

        public OrderSpec build() {
            return new OrderSpec(
                    instrumentId,
                    side,
                    type,
                    timeInForce,
                    prevention,
                    flags,
                    price,
                    quantity,
                    clientOrderId,
                    stopPrice,
                    displayQuantity,
                    expireTime,
                    quoteAmount,
                    trailingOffset,
                    trailingRate,
                    linkedOrderId,
                    list);
        }
    }
}
