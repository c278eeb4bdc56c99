package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.Outcome;
import io.unidatum.exchange.engine.state.TriggerBook;
import java.util.function.Consumer;
import org.agrona.collections.LongArrayList;

/**
 * Lets triggered orders take part in a call auction. They enter the book as soon as the auction collects orders, so
 * that traders see them and can respond; before encoding version 11, only just before it is uncrossed. Those that
 * cannot rest leave the book before continuous trading resumes.
 */
public final class AuctionEntrants {
    /**
     * The ids of the entrants. Ids are stored instead of references, because triggering one order can close another.
     */
    private final LongArrayList ids = new LongArrayList();

    private final Outcome unused = new Outcome();
    private final Consumer<EngineOrder> leaverCollector = this::collectIfLeaving;
    private final ExchangeState state;
    private final OrderExecution execution;

    AuctionEntrants(final ExchangeState state, final OrderExecution execution) {
        this.state = state;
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
            final EngineOrder order = state.openOrders.get(ids.getLong(i));
            if (order == null || !order.isResting()) {
                continue;
            }
            if (execution.stopLosses().needsStandby(order)) {
                instrument.book.remove(order);
                execution.stopLosses().withdraw(order);
            } else if (!order.mayRest) {
                execution.cancelRemainder(order, null);
            }
        }
    }

    private void admit(final long id, final Outcome outcome) {
        final EngineOrder order = state.openOrders.get(id);
        if (order != null && mayEnter(order)) {
            execution.cascade().fire(order, outcome);
        }
    }

    private void collectIfLeaving(final EngineOrder order) {
        if (!order.mayRest || execution.stopLosses().needsStandby(order)) {
            ids.addLong(order.id);
        }
    }

    private static boolean mayEnter(final EngineOrder order) {
        return TriggerBook.suitsAuctions(order)
                && (order.mayRest || order.instrument.hasRoomFor(order, order.leaves()));
    }
}
