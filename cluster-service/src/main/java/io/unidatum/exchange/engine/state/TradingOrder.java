package io.unidatum.exchange.engine.state;

import io.unidatum.exchange.book.BookOrder;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;

/**
 * The fields that every command about an order reads. The JVM lays out a superclass before its subclass, so an order is
 * split into classes by how often its fields are used: the book's, these, {@link AcceptedOrder}'s and
 * {@link EngineOrder}'s. Cancelling an unfilled order reads only the first two parts, and placing one the first three.
 */
public abstract class TradingOrder extends BookOrder {
    /** The order's index in the {@link OrderPool}. */
    public final int number;

    /** The hash of the account and client order id; see {@link ClientOrderId#hash}. */
    int clientHash;

    public long id;
    /** The next order in the same bucket of {@link OrderIndex}. */
    EngineOrder nextInBucket;

    public Account account;
    public Instrument instrument;
    /** The protocol's codes, which are smaller than references to the enums and are what events need. */
    public byte typeCode;

    public byte timeInForceCode;
    public long quantityLots;
    public int makerRate;
    public int takerRate;
    /** This order's share of the account's held balance. After acceptance, change it only via {@link #hold(long)}. */
    public long hold;
    /** The spending limit that this order is charged to, or null. */
    public KeySpendingLimit spendingLimit;
    /** Bits of {@link OrderFlag}. */
    public int flags;
    /** Whether the order is in {@link OpenOrders}. */
    public boolean registered;
    /** Whether an unmatched remainder rests. True for GTC, GTD and DAY limit orders, including triggered ones. */
    public boolean mayRest;
    /** Whether the order has any flag or term beyond a plain order's. If not, they need not be read or cleared. */
    public boolean special;
    /** Whether the order has traded. If not, its notionals and fees are zero, and need not be read or cleared. */
    boolean hasFills;
    /** The cached position for this order's account and instrument; see {@link AccountPositions#of}. */
    public AccountPosition position;
    /**
     * The order's location in the trigger book (WAITING, TRIGGERED, STANDBY or PENDING), or null if it is not in that
     * book; see {@link EngineOrder#place()}.
     */
    public OrderPlace waitingPlace;
    /** The other leg of an OCO pair, or null. */
    public EngineOrder linked;

    TradingOrder(final int number) {
        this.number = number;
    }

    public final OrderType type() {
        return OrderType.get((short) Byte.toUnsignedInt(typeCode));
    }

    public final TimeInForce timeInForce() {
        return TimeInForce.get((short) Byte.toUnsignedInt(timeInForceCode));
    }

    /** Sets the type and the time in force, and thereby whether the order may rest. */
    public final void kind(final OrderType type, final TimeInForce timeInForce) {
        typeCode = (byte) type.value();
        timeInForceCode = (byte) timeInForce.value();
        mayRest = timeInForce != TimeInForce.IOC && timeInForce != TimeInForce.FOK && OrderTypes.hasLimitPrice(type);
    }

    public final void hold(final long newHold) {
        if (spendingLimit != null) {
            spendingLimit.reserve(newHold - hold);
        }
        hold = newHold;
    }

    /** Charges the hold and future fills to another spending limit, or to none if it is null. */
    public final void chargeTo(final KeySpendingLimit other) {
        if (spendingLimit != null) {
            spendingLimit.reserve(-hold);
        }
        spendingLimit = other;
        if (other != null) {
            other.reserve(hold);
        }
    }
}
