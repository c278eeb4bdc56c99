package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.rules.SideCapacity;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.function.IntConsumer;
import org.agrona.collections.LongArrayList;

/**
 * Lets triggered orders take part in a call auction. They enter the book as soon as the auction collects orders, so
 * that traders see them and can respond; before encoding version 11, only just before it is uncrossed. Those that
 * cannot rest leave the book before continuous trading resumes.
 */
public final class AuctionEntrants {
    /**
     * The ids of the entrants. Ids are stored instead of indexes, because triggering one order can close another.
     */
    private final LongArrayList ids = new LongArrayList();

    private final Outcome unused = new Outcome();
    private final IntConsumer leaverCollector = this::collectIfLeaving;
    private final ExchangeState state;
    private final SideCapacity sideCapacity;
    private final OrderRecords orders;
    private final OrderExecution execution;

    AuctionEntrants(final ExchangeState state, final OrderExecution execution) {
        this.state = state;
        this.sideCapacity = new SideCapacity(state);
        this.orders = state.orders;
        this.execution = execution;
    }

    /** Puts the remaining triggered orders into a book that is about to be uncrossed, and takes overdue orders out. */
    void enter(final Instrument instrument) {
        ids.clear();
        if (!state.admitsTriggeredOrdersToAuctions()) {
            return;
        }
        execution.exits().catchUp(unused);
        instrument.triggers.collectTriggered(ids);
        for (int i = 0; i < ids.size(); i++) {
            admit(ids.getLong(i), unused);
        }
        if (state.tradesAroundOverdueOrders()) {
            execution.overdueRemoval().clearCrossing(instrument);
            execution.exits().catchUp(unused);
        }
    }

    /** Puts triggered orders into the book of a running auction. The outcome is updated if its order is among them. */
    void show(final Instrument instrument, final Outcome outcome) {
        ids.clear();
        instrument.triggers.collectTriggered(ids);
        for (int i = 0; i < ids.size(); i++) {
            admit(ids.getLong(i), outcome);
            execution.exits().catchUp(outcome);
        }
    }

    /** Removes unfilled entrants from the book after the auction, unless they can rest. */
    void leave(final Instrument instrument) {
        if (state.showsTriggeredOrdersInAuctions()) {
            // The entrants may have come with any earlier command, or with a snapshot.
            ids.clear();
            instrument.forEachResting(leaverCollector);
        }
        for (int i = 0; i < ids.size(); i++) {
            final int order = state.openOrders.get(ids.getLong(i));
            if (order == NO_ORDER || !orders.isResting(order)) {
                continue;
            }
            if (execution.stopLosses().needsStandby(order)) {
                instrument.book.remove(order);
                execution.stopLosses().withdraw(order);
            } else if (!orders.mayRest(order)) {
                execution.cancelRemainder(order, null);
            }
        }
    }

    private void admit(final long id, final Outcome outcome) {
        final int order = state.openOrders.get(id);
        if (order != NO_ORDER && mayEnter(order)) {
            execution.cascade().fire(order, outcome);
        }
    }

    private void collectIfLeaving(final int order) {
        if (!orders.mayRest(order) || execution.stopLosses().needsStandby(order)) {
            ids.addLong(orders.id(order));
        }
    }

    private boolean mayEnter(final int order) {
        return orders.instrument(order).triggers.suitsAuctions(order)
                && (orders.mayRest(order)
                        || sideCapacity.check(order, orders.leaves(order), sideCapacity.isCheapBid(order))
                                == RejectReason.NONE);
    }
}
