package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.rules.ReduceOnly;
import io.unidatum.exchange.engine.state.Account;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.OverdueOrders;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.TimeInForce;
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
        // A fill-or-kill order may walk the book without trading, so FillOrKill decides whether it gets any further.
        clearWayOf(taker, taker.timeInForce() == TimeInForce.FOK ? state.maxOrdersSearched() : Long.MAX_VALUE);
    }

    /** As {@link #clearWayOf(EngineOrder)}, but stops after the given number of valid orders. */
    void clearWayOf(final EngineOrder taker, final long maxOrders) {
        final Instrument instrument = taker.instrument;
        if (!isMatching(instrument)) {
            return;
        }
        final long limit = instrument.price(taker.price());
        long steps = maxOrders;
        long missing = taker.leaves();
        EngineOrder maker = first(instrument, taker.side().opposite(), limit);
        for (; maker != null && missing > 0 && steps > 0; maker = next(maker, limit)) {
            if (!collect(maker)) {
                steps--;
                missing -= isCertainToTrade(maker, taker) ? maker.visible() : 0;
            }
        }
        removeCollected();
    }

    /**
     * Removes the overdue orders ahead of the first valid one of another account, so that the best opposite price
     * within the limit is a real one, even if the account replaces its own orders.
     *
     * @param side the side of the account's order.
     * @param limit its worst price, in protocol units.
     */
    public void clearTop(final Instrument instrument, final Account account, final BookSide side, final long limit) {
        if (!isMatching(instrument)) {
            return;
        }
        EngineOrder maker = first(instrument, side.opposite(), limit);
        while (maker != null && (collect(maker) || maker.account == account)) {
            maker = next(maker, limit);
        }
        removeCollected();
    }

    /** Removes the overdue orders from the part of a book that is crossed. */
    void clearCrossing(final Instrument instrument) {
        if (instrument.book.isCrossed()) {
            final long bid = instrument.price(instrument.book.best(BookSide.BUY).price());
            final long ask =
                    instrument.price(instrument.book.best(BookSide.SELL).price());
            collectAll(instrument, BookSide.BUY, ask);
            collectAll(instrument, BookSide.SELL, bid);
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

    private static boolean isMatching(final Instrument instrument) {
        return MarketStatus.trades(instrument.status) && !instrument.isClosedByPurge();
    }

    /** Returns the best order of a side, or null if there is none within the limit. */
    private static EngineOrder first(final Instrument instrument, final BookSide side, final long limit) {
        return firstWithin(instrument, side, instrument.book.best(side), limit);
    }

    /** Returns the order that follows in price-time priority, or null if there is none within the limit. */
    private static EngineOrder next(final EngineOrder order, final long limit) {
        if (order.behind() != null) {
            return (EngineOrder) order.behind();
        }
        final Instrument instrument = order.instrument;
        final PriceLevel level = instrument.book.level(order.side(), order.price());
        return firstWithin(instrument, order.side(), instrument.book.worse(order.side(), level), limit);
    }

    private static EngineOrder firstWithin(
            final Instrument instrument, final BookSide side, final PriceLevel level, final long limit) {
        if (level == null) {
            return null;
        }
        final long price = instrument.price(level.price());
        return (side == BookSide.SELL ? price <= limit : price >= limit) ? (EngineOrder) level.first() : null;
    }

    /** Notes a resting order for removal if it is affected, and returns whether it is. */
    private boolean collect(final EngineOrder order) {
        final boolean isAffected = overdue.firstAffecting(order) != null;
        if (isAffected) {
            ids.addLong(order.id);
        }
        return isAffected;
    }

    private void collectAll(final Instrument instrument, final BookSide side, final long limit) {
        for (EngineOrder order = first(instrument, side, limit); order != null; order = next(order, limit)) {
            collect(order);
        }
    }

    /** Self-trade prevention, the reduce-only rule and a fill of its other leg can each remove a maker untraded. */
    private boolean isCertainToTrade(final EngineOrder maker, final EngineOrder taker) {
        return maker.account.master != taker.account.master
                && (!maker.isGuarded() || ReduceOnly.allowedLots(state.positions, maker) >= taker.leaves())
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
