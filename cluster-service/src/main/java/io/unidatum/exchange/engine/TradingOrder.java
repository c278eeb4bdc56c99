package io.unidatum.exchange.engine;

import io.unidatum.exchange.book.BookOrder;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;

/**
 * The fields that every command about an order reads. The JVM lays out a superclass before its subclass, so an order is
 * split into classes by how often its fields are used: the book's, these, {@link AcceptedOrder}'s and
 * {@link EngineOrder}'s. Cancelling an unfilled order reads only the first two parts, and placing one the first three.
 */
abstract class TradingOrder extends BookOrder {
    /** The order's index in the {@link OrderPool}. */
    final int number;

    /** The hash of the account and client order id; see {@link ClientOrderId#hash}. */
    int clientHash;

    long id;
    /** The next order in the same bucket of {@link OrderIndex}. */
    EngineOrder nextInBucket;

    Account account;
    Instrument instrument;
    /** The protocol's codes, which are smaller than references to the enums and are what events need. */
    byte typeCode;

    byte timeInForceCode;
    long quantityLots;
    int makerRate;
    int takerRate;
    /** This order's share of the account's held balance. After acceptance, change it only via {@link #hold(long)}. */
    long hold;
    /** The spending limit that this order is charged to, or null. */
    Budget budget;
    /** Bits of {@link OrderFlag}. */
    int flags;
    /** Whether the order is in {@link OpenOrders}. */
    boolean registered;
    /** Whether an unmatched remainder rests. True for GTC, GTD and DAY limit orders, including triggered ones. */
    boolean mayRest;
    /** Whether the order has any flag or term beyond a plain order's. If not, they need not be read or cleared. */
    boolean special;
    /** Whether the order has traded. If not, its notionals and fees are zero, and need not be read or cleared. */
    boolean hasFills;
    /** The cached position for this order's account and instrument; see {@link AccountPositions#of}. */
    AccountPosition position;
    /**
     * The order's location in the trigger book (WAITING, TRIGGERED, STANDBY or PENDING), or null if it is not in that
     * book; see {@link EngineOrder#place()}.
     */
    OrderPlace waitingPlace;
    /** The other leg of an OCO pair, or null. */
    EngineOrder linked;

    TradingOrder(final int number) {
        this.number = number;
    }

    final OrderType type() {
        return OrderType.get((short) Byte.toUnsignedInt(typeCode));
    }

    final TimeInForce timeInForce() {
        return TimeInForce.get((short) Byte.toUnsignedInt(timeInForceCode));
    }

    /** Sets the type and the time in force, and thereby whether the order may rest. */
    final void kind(final OrderType type, final TimeInForce timeInForce) {
        typeCode = (byte) type.value();
        timeInForceCode = (byte) timeInForce.value();
        mayRest = timeInForce != TimeInForce.IOC && timeInForce != TimeInForce.FOK && OrderTypes.hasLimitPrice(type);
    }

    final void hold(final long newHold) {
        if (budget != null) {
            budget.reserve(newHold - hold);
        }
        hold = newHold;
    }

    /** Charges the hold and future fills to another spending limit, or to none if it is null. */
    final void chargeTo(final Budget other) {
        if (budget != null) {
            budget.reserve(-hold);
        }
        budget = other;
        if (other != null) {
            other.reserve(hold);
        }
    }
}
