package io.unidatum.exchange.engine;

import io.unidatum.exchange.book.BookOrder;
import io.unidatum.exchange.sbe.common.OrderPlace;
import io.unidatum.exchange.sbe.common.OrderType;
import io.unidatum.exchange.sbe.common.TimeInForce;

/**
 * The fields accessed whenever an order is placed, filled or removed. A separate class keeps them contiguous in memory,
 * directly after the book's fields. With a million orders, every additional cache line is a cache miss.
 */
abstract class TradingOrder extends BookOrder {
    /** The order's index in the {@link OrderPool}. */
    final int number;

    final ClientOrderId clientOrderId = new ClientOrderId();
    /** The hash of the account and client order id while the order is open; see {@link ClientOrderIndex}. */
    int clientHash;

    long id;
    Account account;
    Instrument instrument;
    OrderType type;
    TimeInForce timeInForce;
    long quantityLots;
    int makerRate;
    int takerRate;
    long makerNotional;
    long takerNotional;
    /** The fee on all fills at the current rates. The amount actually charged is this minus {@link #feeCredit}. */
    long fee;

    /**
     * Rebates earned, plus an adjustment for fills charged at earlier rates, which is negative if those were higher.
     */
    long feeCredit;
    /** This order's share of the account's held balance. After acceptance, change it only via {@link #hold(long)}. */
    long hold;

    /** The spending limit that this order is charged to, or null. */
    Budget budget;

    long acceptedTime;

    /**
     * The order's time priority within its price level or the queue of triggered orders; lower values come first. Not
     * part of the replicated state.
     */
    long priority;
    /** The logical connection whose end cancels this order; 0 if there is none. */
    long connectionId;

    /** Bits of {@link OrderFlag}. */
    int flags;

    /** Whether the order is in {@link OpenOrders}. */
    boolean registered;

    /** Whether an unmatched remainder rests. True for GTC, GTD and DAY limit orders, including triggered ones. */
    boolean mayRest;

    /** Whether any flag or {@link EngineOrder} field is set. If not, they need not be read or cleared. */
    boolean special;

    /** The cached position for this order's account and instrument; see {@link AccountPositions#of}. */
    AccountPosition position;

    /** Neighbours in {@link AccountOrders}. */
    EngineOrder previousOfAccount;

    EngineOrder nextOfAccount;
    EngineOrder nextInPool;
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

    /** Prefetches this order's fields; see {@link Lookahead}. */
    final long touchFields() {
        return (isGuarded() ? 1 : 0) + id + connectionId + (linked == null ? 1 : 0);
    }

    /** Prefetches the links that change when a neighbouring order of the account is added or removed. */
    final long touchLinks() {
        return (nextOfAccount == null ? 1 : 0);
    }
}
