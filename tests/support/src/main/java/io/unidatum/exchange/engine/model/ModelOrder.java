package io.unidatum.exchange.engine.model;

import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.SelfTradePrevention;
import io.unidatum.exchange.sbe.common.Side;
import io.unidatum.exchange.sbe.common.TimeInForce;
import java.math.BigInteger;

/** An order, open or being executed. */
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

    /** The API key whose spending limit it counts against; 0: none. */
    long key;
    /** The worst price at which it may trade, as long as it has not been triggered: at its first trigger. */
    long price;

    long stop;
    /** Total, filled part included. */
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

    /** What its fills under former rates have cost more than {@link #fee} counts for them. */
    BigInteger surcharge = BigInteger.ZERO;

    long acceptedTime;
    /** Null while it is being executed. */
    OrderPlace place;
    /** Place in time among those that stand where it does. */
    long rank;
    /** OCO: the other leg. */
    ModelOrder partner;

    boolean rejectIfTriggered;
    boolean persistent;
    boolean keepOnDisconnect;

    /** Whether its command named a self-trade prevention mode. */
    boolean hasChosenPrevention;

    /** Triggered, and stopped by the collar. */
    boolean interrupted;

    /** Triggered, and kept out of the book from now on. */
    boolean standby;

    /** The API key whose entry paid for this exit; 0 for none. */
    long exemptKey;

    /** Null unless it is in a list. */
    ListType listType;

    long listId;
    int listSize;
    String clientListId;

    /** Of a first exit: the entry that can still wake more of it. */
    ModelOrder entry;

    /** Of a first exit: the quantity that it holds for beyond what is awake, and how much of that is about to wake. */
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

    /** Whether the last price has reached its stop price. */
    boolean isReached() {
        return isReachedBy(instrument.lastPrice);
    }

    boolean isReachedBy(final long last) {
        return isWaitingType() && last != 0 && (isRising() ? stop <= last : stop >= last);
    }

    boolean isBuy() {
        return side == Side.BUY;
    }

    /** Whether it becomes an order without a limit price. */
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

    /** Whether what is left of it rests, be it that it waits before. */
    boolean comesToRest() {
        return !isMarketType() && !endsByItself(timeInForce);
    }

    static boolean endsByItself(final TimeInForce timeInForce) {
        return timeInForce == TimeInForce.IOC || timeInForce == TimeInForce.FOK;
    }

    /** Whether it fires when the last price is at its stop or above it. */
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

    /** The fee that it will have cost when this much more has been traded at the higher of its rates. */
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

    /** Its worst case by itself. */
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

    /** What is held for it: of two linked ones the first has the larger need, and the stop order nothing. */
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
