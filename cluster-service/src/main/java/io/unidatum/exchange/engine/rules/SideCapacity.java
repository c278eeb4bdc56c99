package io.unidatum.exchange.engine.rules;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.trading.AccountOrderLists;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Divides the capacity of one side of a book among firms. A side's total quantity must fit in 63 bits. Bids far below
 * the market cost almost nothing, so one customer could otherwise use up the capacity.
 *
 * <p>The first half is open to any order. Callers on the hot path test that themselves with
 * {@link Instrument#hasAmpleRoomFor}. The second half is closed to cheap bids. But a firm that trades alone in a market
 * sets the last price, which defines a cheap bid. The last quarter is therefore also closed to a firm that would then
 * hold more than remains free.
 */
public final class SideCapacity {
    /** The most open orders that are added up for one command. A firm with more gets none of the last quarter. */
    private static final int MAX_ORDERS_COUNTED = 1_000;

    private final ExchangeState state;
    private final OrderRecords orders;

    public SideCapacity(final ExchangeState state) {
        this.state = state;
        this.orders = state.orders;
    }

    /** Whether a price is that of a bid below half the last price. */
    public static boolean isCheapBid(final Instrument instrument, final int sideOrdinal, final long ticks) {
        return sideOrdinal == BookSide.BUY.ordinal() && instrument.price(ticks) < instrument.lastPrice() / 2;
    }

    /** Whether an order is a bid below half the last price. */
    public boolean isCheapBid(final int order) {
        return isCheapBid(orders.instrument(order), orders.sideOrdinal(order), orders.price(order));
    }

    /** Checks the side of an order; see {@link #check(int, Instrument, int, long, boolean)}. */
    public RejectReason check(final int order, final long moreLots, final boolean isCheap) {
        return check(orders.account(order), orders.instrument(order), orders.sideOrdinal(order), moreLots, isCheap);
    }

    /**
     * Checks what a command adds to a side.
     *
     * @param moreLots the net change, which may be negative.
     * @param isCheap whether it places, enlarges or lowers a cheap bid, or adds exits that such a bid would pay for.
     */
    public RejectReason check(
            final int account,
            final Instrument instrument,
            final int sideOrdinal,
            final long moreLots,
            final boolean isCheap) {
        if (!instrument.hasRoomFor(sideOrdinal, moreLots)) {
            return refusal();
        }
        if (!state.reservesRoomInBooks() || instrument.hasAmpleRoomFor(sideOrdinal, moreLots)) {
            return RejectReason.NONE;
        }
        final boolean fits = !isCheap && (moreLots <= 0 || fitsReserve(account, instrument, sideOrdinal, moreLots));
        return fits ? RejectReason.NONE : refusal();
    }

    /** The reason for which an order without room is rejected. */
    public RejectReason refusal() {
        return state.reservesRoomInBooks() ? RejectReason.BOOK_SIDE_FULL : RejectReason.QUANTITY_TOO_LARGE;
    }

    private boolean fitsReserve(
            final int account, final Instrument instrument, final int sideOrdinal, final long moreLots) {
        final long capacity = instrument.lot().maxQuotient;
        final long free = capacity - instrument.lotsOnSide(sideOrdinal) - moreLots;
        if (free >= capacity / 4) {
            return true;
        }
        final int master = state.accounts.master(account);
        if (state.accounts.openOrdersOfFirm(master) > MAX_ORDERS_COUNTED) {
            return false;
        }
        long held = moreLots + lotsOf(master, instrument, sideOrdinal);
        for (final int subAccount : state.details.subAccounts(master)) {
            held += lotsOf(subAccount, instrument, sideOrdinal);
        }
        return held <= free;
    }

    private long lotsOf(final int account, final Instrument instrument, final int sideOrdinal) {
        final AccountOrderLists open = state.accountOrders;
        long lots = 0;
        for (int order = open.first(account); order != NO_ORDER; order = open.next(order)) {
            final boolean takesRoom = orders.instrument(order) == instrument
                    && orders.sideOrdinal(order) == sideOrdinal
                    && (orders.mayRest(order) || orders.isResting(order));
            lots += takesRoom ? orders.leaves(order) : 0;
        }
        return lots;
    }
}
