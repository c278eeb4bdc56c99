package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.BookSide;
import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.rules.ReduceOnly;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.OverdueOrders;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.TimeInForce;
import org.agrona.collections.LongArrayList;

/**
 * Cancels {@linkplain OverdueOrders overdue orders} before their scheduled removal, because an order or a command is
 * about to reach them. This happens before matching, so the order book needs no notion of time. It also ensures that no
 * order rests at a price that crosses an overdue one.
 */
public final class OverdueRemoval {
    /** Ids are stored instead of indexes, because cancelling one order can close another. */
    private final LongArrayList ids = new LongArrayList();

    private final ExchangeState state;
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final AccountRegistry accounts;
    private final OverdueOrders overdue;
    private final OrderExecution execution;

    OverdueRemoval(final ExchangeState state, final OrderExecution execution) {
        this.state = state;
        this.orders = state.orders;
        this.terms = state.terms;
        this.lists = state.lists;
        this.accounts = state.accounts;
        this.overdue = state.overdue;
        this.execution = execution;
    }

    /** The limit, in protocol units, of an order that accepts any price. */
    public static long anyPrice(final BookSide side) {
        return side == BookSide.BUY ? Long.MAX_VALUE : 1;
    }

    /** Removes the overdue orders that an order which is about to be matched could reach. */
    void clearWayOf(final int taker) {
        // A fill-or-kill order may walk the book without trading, so FillOrKill decides whether it gets any further.
        clearWayOf(taker, orders.timeInForce(taker) == TimeInForce.FOK ? state.maxOrdersSearched() : Long.MAX_VALUE);
    }

    /** As {@link #clearWayOf(int)}, but stops after the given number of valid orders. */
    void clearWayOf(final int taker, final long maxOrders) {
        final Instrument instrument = orders.instrument(taker);
        if (!isMatching(instrument)) {
            return;
        }
        final long limit = instrument.price(orders.price(taker));
        long steps = maxOrders;
        long missing = orders.leaves(taker);
        int maker = first(instrument, orders.side(taker).opposite(), limit);
        for (; maker != NO_ORDER && missing > 0 && steps > 0; maker = next(maker, limit)) {
            if (!collect(maker)) {
                steps--;
                missing -= isCertainToTrade(maker, taker) ? orders.visible(maker) : 0;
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
    public void clearTop(final Instrument instrument, final int account, final BookSide side, final long limit) {
        if (!isMatching(instrument)) {
            return;
        }
        int maker = first(instrument, side.opposite(), limit);
        while (maker != NO_ORDER && (collect(maker) || orders.account(maker) == account)) {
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
    public void clear(final int account) {
        for (int order = state.accountOrders.first(account);
                order != NO_ORDER;
                order = state.accountOrders.next(order)) {
            if (overdue.reason(order) != null) {
                ids.addLong(orders.id(order));
            }
        }
        removeCollected();
    }

    /** Cancels the overdue orders that affect an open order, and returns whether that has closed it. */
    public boolean remove(final int order) {
        final long id = orders.id(order);
        for (int due = overdue.firstAffecting(order); due != NO_ORDER; due = overdue.firstAffecting(order)) {
            final boolean hadExit = lists.openExit(order) != NO_ORDER;
            execution.cancel(due, overdue.reason(due), null);
            if (state.openOrders.get(id) == NO_ORDER) {
                return true;
            }
            if (hadExit && lists.exit(order) == NO_ORDER) {
                // The entry has lost its exits. The class Exits would cancel it too late: after the coming match.
                execution.cancel(order, CancelReason.OTO, null);
                return true;
            }
        }
        return false;
    }

    private static boolean isMatching(final Instrument instrument) {
        return MarketStatus.trades(instrument.status()) && !instrument.isClosedByPurge();
    }

    /** Returns the best order of a side, or NO_ORDER if there is none within the limit. */
    private static int first(final Instrument instrument, final BookSide side, final long limit) {
        return firstWithin(instrument, side, instrument.book.best(side), limit);
    }

    /** Returns the order that follows in price-time priority, or NO_ORDER if there is none within the limit. */
    private int next(final int order, final long limit) {
        if (orders.next(order) != NO_ORDER) {
            return orders.next(order);
        }
        final Instrument instrument = orders.instrument(order);
        final PriceLevel level = instrument.book.level(orders.side(order), orders.price(order));
        return firstWithin(instrument, orders.side(order), instrument.book.worse(orders.side(order), level), limit);
    }

    private static int firstWithin(
            final Instrument instrument, final BookSide side, final PriceLevel level, final long limit) {
        if (level == null) {
            return NO_ORDER;
        }
        final long price = instrument.price(level.price());
        return (side == BookSide.SELL ? price <= limit : price >= limit) ? level.firstIndex() : NO_ORDER;
    }

    /** Notes a resting order for removal if it is affected, and returns whether it is. */
    private boolean collect(final int order) {
        final boolean isAffected = overdue.firstAffecting(order) != NO_ORDER;
        if (isAffected) {
            ids.addLong(orders.id(order));
        }
        return isAffected;
    }

    private void collectAll(final Instrument instrument, final BookSide side, final long limit) {
        for (int order = first(instrument, side, limit); order != NO_ORDER; order = next(order, limit)) {
            collect(order);
        }
    }

    /**
     * A maker can leave the book without trading: by self-trade prevention, by the reduce-only rule, or because its
     * other leg fills.
     */
    private boolean isCertainToTrade(final int maker, final int taker) {
        return accounts.master(orders.account(maker)) != accounts.master(orders.account(taker))
                && (!orders.isGuarded(maker) || ReduceOnly.allowedLots(state, maker) >= orders.leaves(taker))
                && (terms.linked(maker) == NO_ORDER || !orders.isResting(terms.linked(maker)));
    }

    private void removeCollected() {
        for (int i = 0; i < ids.size(); i++) {
            final int order = state.openOrders.get(ids.getLong(i));
            if (order != NO_ORDER) {
                remove(order);
            }
        }
        ids.clear();
    }
}
