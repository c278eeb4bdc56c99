package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.book.BookOrder;
import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.OverdueOrders;
import io.unidatum.exchange.sbe.common.CancelReason;
import org.agrona.collections.LongArrayList;

/**
 * Cancels {@linkplain OverdueOrders overdue orders} ahead of their slice, because something is about to meet them. It
 * runs before matching, so the order book needs no notion of time, and an order never rests across an overdue one.
 */
public final class OverdueRemoval {
    /** Ids are stored instead of references, because cancelling one order can close another. */
    private final LongArrayList ids = new LongArrayList();

    private final ExchangeState state;
    private final OverdueOrders overdue;
    private final OrderExecution execution;

    OverdueRemoval(final ExchangeState state, final OrderExecution execution) {
        this.state = state;
        this.overdue = state.overdue;
        this.execution = execution;
    }

    /** The limit, in protocol units, of an order that accepts any price. */
    public static long anyPrice(final BookSide side) {
        return side == BookSide.BUY ? Long.MAX_VALUE : 1;
    }

    /** Removes the overdue orders that an order which is about to be matched could reach. */
    void clearWayOf(final EngineOrder taker) {
        final Instrument instrument = taker.instrument;
        clearWay(instrument, taker.account, taker.side(), instrument.price(taker.price()), taker.leaves());
    }

    /**
     * Removes the overdue orders ahead of the first one with which an account could trade, so that the best opposite
     * price within the limit is a real one.
     *
     * @param side the side of the account's order.
     * @param limit its worst price, in protocol units.
     */
    public void clearTop(final Instrument instrument, final Account account, final BookSide side, final long limit) {
        clearWay(instrument, account, side, limit, 1);
    }

    /** Removes the overdue orders from the part of a book that is crossed. */
    void clearCrossing(final Instrument instrument) {
        if (instrument.book.isCrossed()) {
            final long bid = instrument.price(instrument.book.best(BookSide.BUY).price());
            final long ask =
                    instrument.price(instrument.book.best(BookSide.SELL).price());
            collect(instrument, null, BookSide.BUY, ask, Long.MAX_VALUE);
            collect(instrument, null, BookSide.SELL, bid, Long.MAX_VALUE);
            removeCollected();
        }
    }

    /** Removes all overdue orders of an account. */
    public void clear(final Account account) {
        for (EngineOrder order = state.accountOrders.first(account);
                order != null;
                order = state.accountOrders.next(order)) {
            if (overdue.reason(order) != null) {
                ids.addLong(order.id);
            }
        }
        removeCollected();
    }

    /** Cancels the overdue orders that affect an open order, and returns whether that has closed it. */
    public boolean remove(final EngineOrder order) {
        final long id = order.id;
        for (EngineOrder due = overdue.firstAffecting(order); due != null; due = overdue.firstAffecting(order)) {
            final boolean hadExit = order.list != null && order.list.exit != null;
            execution.cancel(due, overdue.reason(due), null);
            if (state.openOrders.get(id) == null) {
                return true;
            }
            if (hadExit && order.list.exit == null) {
                // Exits would cancel the entry only after the matching that is about to begin.
                execution.cancel(order, CancelReason.OTO, null);
                return true;
            }
        }
        return false;
    }

    private void clearWay(
            final Instrument instrument,
            final Account account,
            final BookSide side,
            final long limit,
            final long lots) {
        if (MarketStatus.trades(instrument.status) && !instrument.isClosedByPurge()) {
            collect(instrument, account.master, side.opposite(), limit, lots);
            removeCollected();
        }
    }

    /** Walks one side from its best price, up to a limit or until enough lots are certain to trade with the firm. */
    private void collect(
            final Instrument instrument, final Account firm, final BookSide side, final long limit, final long lots) {
        long missing = lots;
        PriceLevel level = instrument.book.best(side);
        while (level != null && missing > 0 && isWithin(side, instrument.price(level.price()), limit)) {
            for (BookOrder next = level.first(); next != null && missing > 0; next = next.behind()) {
                final EngineOrder maker = (EngineOrder) next;
                if (overdue.firstAffecting(maker) != null) {
                    ids.addLong(maker.id);
                } else if (firm != null && isCertainToTrade(maker, firm)) {
                    missing -= maker.visible();
                }
            }
            level = instrument.book.worse(side, level);
        }
    }

    private static boolean isWithin(final BookSide makerSide, final long price, final long limit) {
        return makerSide == BookSide.SELL ? price <= limit : price >= limit;
    }

    /** Self-trade prevention, the reduce-only rule and a fill of its other leg can each remove a maker untraded. */
    private static boolean isCertainToTrade(final EngineOrder maker, final Account firm) {
        return maker.account.master != firm
                && !maker.isGuarded()
                && (maker.linked == null || !maker.linked.isResting());
    }

    private void removeCollected() {
        for (int i = 0; i < ids.size(); i++) {
            final EngineOrder order = state.openOrders.get(ids.getLong(i));
            if (order != null) {
                remove(order);
            }
        }
        ids.clear();
    }
}
