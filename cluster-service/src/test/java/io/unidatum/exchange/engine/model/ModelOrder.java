package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.math.BigInteger;

/** An order that is open or is being executed. */
final class ModelOrder {
    long id;
    ModelAccount account;
    ModelInstrument instrument;
    Side side;
    OrderType type;
    TimeInForce timeInForce;
    SelfTradePrevention prevention = SelfTradePrevention.CANCEL_NEWEST;
    boolean postOnly;
    boolean reduceOnly;
    boolean massQuote;
    String clientOrderId = "";
    long connectionId;

    /** The API key whose spending limit applies to this order, or 0 if no limit applies. */
    long key;
    /** The worst price at which the order may trade. An untriggered market order derives it from its first trigger. */
    long price;

    long stop;
    /** The total quantity, including the filled part. */
    long quantity;

    long leaves;
    long display;
    long visible;
    long expireTime;
    BigInteger quoteAmount = BigInteger.ZERO;
    long trailingOffset;
    int trailingRate;
    long peak;
    int makerRate;
    int takerRate;
    BigInteger makerNotional = BigInteger.ZERO;
    BigInteger takerNotional = BigInteger.ZERO;
    BigInteger fee = BigInteger.ZERO;
    BigInteger rebate = BigInteger.ZERO;

    /** The fees paid at earlier rates in excess of what {@link #fee} computes for the same fills. */
    BigInteger surcharge = BigInteger.ZERO;

    long acceptedTime;
    /** The order's location; null while it is being executed. */
    OrderPlace place;
    /** The time priority among orders in the same place. */
    long rank;
    /** The id in the level 3 feed, while the order rests. */
    long publicId;
    /** The other leg of an OCO pair. */
    ModelOrder partner;

    boolean rejectIfTriggered;
    boolean persistent;
    boolean shrinks;
    boolean keepOnDisconnect;

    /** Whether the order's command explicitly specified a self-trade prevention mode. */
    boolean hasChosenPrevention;

    /** Whether the price collar interrupted the order's execution after it was triggered. */
    boolean interrupted;

    /** Whether the order has been triggered and now waits outside the book instead of resting in it. */
    boolean standby;

    /** The API key that placed the entry order which funds this exit order, or 0 if there is no such key. */
    long exemptKey;

    /** The type of the order's list, or null if the order is not part of a list. */
    ListType listType;

    long listId;
    int listSize;
    String clientListId;

    /**
     * The entry order whose fills can still activate more of this order. Set only on the first exit order of a list.
     */
    ModelOrder entry;

    /**
     * The quantity of a list's first exit order that is not active yet but is already covered by its hold. {@code due}
     * is the part of that quantity that is about to be activated.
     */
    long promised;

    long due;

    boolean isPending() {
        return place == OrderPlace.PENDING;
    }

    boolean isExit() {
        return listType != null && listType != ListType.OCO && id != listId;
    }

    boolean isStop() {
        return isWaitingType() && isRising() == isBuy();
    }

    boolean isShrinking() {
        return persistent || shrinks;
    }

    boolean isSuspended() {
        return interrupted || standby;
    }

    ModelOrder firstLeg() {
        return isSecondLeg() ? partner : this;
    }

    void preventSelfTradesAsStopLoss() {
        if (!hasChosenPrevention) {
            prevention = SelfTradePrevention.CANCEL_OLDEST;
        }
    }

    boolean isOfFirmOf(final ModelOrder other) {
        return account.master == other.account.master;
    }

    boolean isQuote() {
        return (massQuote || postOnly) && type == OrderType.LIMIT && partner == null && listType == null;
    }

    long netFee() {
        return fee.add(surcharge).subtract(rebate).longValueExact();
    }

    boolean isSecondLeg() {
        return partner != null && partner.id < id;
    }

    /** Whether the last trade price has reached the order's stop price. */
    boolean isReached() {
        return isReachedBy(instrument.lastPrice);
    }

    boolean isReachedBy(final long last) {
        return isWaitingType() && last != 0 && (isRising() ? stop <= last : stop >= last);
    }

    boolean isBuy() {
        return side == Side.BUY;
    }

    /** Whether the order is a market order, or becomes one when triggered. */
    boolean isMarketType() {
        return type == OrderType.MARKET
                || type == OrderType.STOP
                || type == OrderType.TAKE_PROFIT
                || type == OrderType.TRAILING_STOP;
    }

    boolean isWaitingType() {
        return isWaitingType(type);
    }

    static boolean isWaitingType(final OrderType type) {
        return type != OrderType.LIMIT && type != OrderType.MARKET;
    }

    /** Whether an unmatched remainder rests, either immediately or after the order triggers. */
    boolean comesToRest() {
        return !isMarketType() && !endsByItself(timeInForce);
    }

    static boolean endsByItself(final TimeInForce timeInForce) {
        return timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK;
    }

    /** Whether the order triggers when the last price is at or above its stop price. */
    boolean isRising() {
        final boolean takesProfit = type == OrderType.TAKE_PROFIT || type == OrderType.TAKE_PROFIT_LIMIT;
        return isBuy() != takesProfit;
    }

    boolean isIceberg() {
        return display != 0;
    }

    boolean rests() {
        return place == OrderPlace.BOOK;
    }

    int heldAsset() {
        return isBuy() ? instrument.quote : instrument.base;
    }

    BigInteger filledNotional() {
        return makerNotional.add(takerNotional);
    }

    /** Returns the total fee if the additional notional trades at the higher of the order's rates. */
    BigInteger feeWith(final BigInteger open) {
        return Exact.ceilMillionth(makerNotional
                .multiply(Exact.of(Math.max(makerRate, 0)))
                .add(takerNotional.multiply(Exact.of(takerRate)))
                .add(open.multiply(Exact.of(Math.max(makerRate, takerRate)))));
    }

    void rates(final int maker, final int taker) {
        final BigInteger charged = fee.add(surcharge);
        makerRate = maker;
        takerRate = taker;
        fee = feeWith(BigInteger.ZERO);
        surcharge = charged.subtract(fee);
    }

    /** The worst-case hold of this order alone. */
    BigInteger need() {
        return needFor(leaves);
    }

    private BigInteger needFor(final long lots) {
        if (!isBuy()) {
            return Exact.of(lots);
        }
        if (quoteAmount.signum() != 0) {
            return quoteAmount.subtract(filledNotional()).subtract(fee);
        }
        final BigInteger open = Exact.notional(price, lots);
        return open.add(feeWith(open)).subtract(fee);
    }

    /** The actual hold. In an OCO pair, the first leg holds the larger requirement and the stop holds nothing. */
    BigInteger hold() {
        final BigInteger own = needFor((isPending() ? 0 : leaves) + promised);
        if (partner == null) {
            return own;
        }
        return isSecondLeg()
                ? BigInteger.ZERO
                : own.max(partner.needFor((isPending() ? 0 : partner.leaves) + promised));
    }

    boolean isTooLarge() {
        if (quoteAmount.signum() != 0) {
            return false;
        }
        final BigInteger open = Exact.notional(price, leaves + (isBuy() && !isPending() ? firstLeg().promised : 0));
        final BigInteger before = isBuy() ? filledNotional() : BigInteger.ZERO;
        return Exact.exceeds63Bits(before.add(open).add(feeWith(open)));
    }

    /** Books a fill and returns its fee. */
    BigInteger fill(final BigInteger notional, final long filled, final boolean asMaker) {
        if (asMaker) {
            makerNotional = makerNotional.add(notional);
        } else {
            takerNotional = takerNotional.add(notional);
        }
        leaves -= filled;
        final BigInteger total = feeWith(BigInteger.ZERO);
        final BigInteger delta = total.subtract(fee);
        fee = total;
        return delta;
    }

    OrderStatus openStatus() {
        return leaves == quantity ? OrderStatus.NEW : OrderStatus.PARTIALLY_FILLED;
    }
}
