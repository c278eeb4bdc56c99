package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.ListPart;
import io.unidatum.exchange.engine.state.Outcome;
import io.unidatum.exchange.engine.state.TriggerBook;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import org.agrona.collections.LongArrayQueue;

/**
 * Keeps the exits of an order list in step with their entry. The book must not change during matching, so fills and
 * closures are only queued when they occur. Their consequences are applied before the next triggered order executes.
 *
 * <p>The first exit carries the hold for both. A sell exit funded by its entry holds the purchased asset as each fill
 * arrives; all other exits hold their worst case from the start. Activation therefore never fails for lack of funds.
 */
public final class Exits {
    /** The ids of first exits to update, and of entries to cancel because they have lost their exits. */
    private final LongArrayQueue queued = new LongArrayQueue();

    private final ExchangeState state;
    private final OrderEvents events;
    private final OrderExecution execution;

    Exits(final ExchangeState state, final OrderEvents events, final OrderExecution execution) {
        this.state = state;
        this.events = events;
        this.execution = execution;
    }

    /** Called after a list order's fill has been settled and before the trade event is written. */
    void onFill(final EngineOrder order, final long lots) {
        final EngineOrder exit = order.list.exit;
        if (exit == null) {
            onExit(order);
            return;
        }
        final ListPart part = exit.list;
        final boolean grows = part.type == ListType.BRACKET;
        if (order.isBuy() && !exit.isBuy()) {
            final long bought = grows ? lots : Math.min(lots, exit.quantityLots - part.promisedLots);
            part.promisedLots += bought;
            exit.rehold();
        }
        if (grows || order.leaves() == 0) {
            part.dueLots = grows ? part.dueLots + lots : part.promisedLots;
            queued.offerLong(exit.id);
        }
    }

    /** Called when a list order has been filled or cancelled. */
    void onClosed(final EngineOrder order) {
        final EngineOrder exit = order.list.exit;
        if (exit == null) {
            onExit(order);
        } else {
            exit.list.entry = null;
            queued.offerLong(exit.id);
        }
    }

    /** Called when an order trades, triggers or closes. If it is a first exit, queues its entry for cancellation. */
    void onExit(final EngineOrder order) {
        final ListPart part = order.list;
        if (part == null) {
            return;
        }
        part.promisedLots = 0;
        part.dueLots = 0;
        if (part.entry != null) {
            part.entry.list.exit = null;
            queued.offerLong(part.entry.id);
            part.entry = null;
        }
    }

    /** Makes a stop-loss the first exit of its list, replacing a take-profit order that is about to close. */
    void promote(final EngineOrder stop, final EngineOrder takeProfit) {
        final ListPart former = takeProfit.list;
        stop.list.entry = former.entry;
        stop.list.promisedLots = former.promisedLots;
        stop.list.dueLots = former.dueLots;
        if (former.entry != null) {
            former.entry.list.exit = stop;
            former.entry = null;
        }
        queued.offerLong(stop.id);
    }

    /** Applies all queued updates. If they cancel the command's own order, the outcome is updated. */
    public void catchUp(final Outcome outcome) {
        if (!queued.isEmpty()) {
            applyQueued(outcome);
        }
    }

    private void applyQueued(final Outcome outcome) {
        while (!queued.isEmpty()) {
            final EngineOrder order = state.openOrders.get(queued.pollLong());
            if (order == null) {
                continue;
            }
            final ListPart part = order.list;
            if (order.id == part.listId) {
                execution.cancel(order, CancelReason.OTO, order.id == outcome.orderId ? outcome : null);
            } else if (part.dueLots != 0) {
                wake(order);
            } else if (part.entry == null && order.has(OrderFlag.PENDING)) {
                execution.cancel(order, CancelReason.OTO, null);
            } else if (part.entry == null && part.promisedLots != 0) {
                part.promisedLots = 0;
                release(order);
            }
        }
    }

    private void wake(final EngineOrder exit) {
        final ListPart part = exit.list;
        final EngineOrder second = exit.linked;
        final long lots = part.dueLots;
        if (!exit.has(OrderFlag.PENDING) && !exit.instrument.hasRoomFor(exit, Money.addSaturating(lots, lots))) {
            onExit(exit);
            release(exit);
            return;
        }
        final long oldLeaves = exit.leaves();
        final long oldLeavesOfSecond = second == null ? 0 : second.leaves();
        part.dueLots = 0;
        part.promisedLots = part.entry == null ? 0 : part.promisedLots - lots;
        grow(exit, lots);
        if (second != null) {
            grow(second, lots);
        }
        exit.rehold();
        announce(exit, oldLeaves);
        if (second != null) {
            announce(second, oldLeavesOfSecond);
        }
    }

    private void grow(final EngineOrder order, final long lots) {
        final TriggerBook triggers = order.instrument.triggers;
        if (order.has(OrderFlag.PENDING)) {
            triggers.remove(order);
            order.flags &= ~OrderFlag.PENDING;
            order.quantityLots = lots;
            order.reopen(order.price(), lots);
            if (order.isConditional()) {
                triggers.add(order);
            } else {
                // Queue the exit instead of executing it now, so that it is not cancelled if its entry has just halted
                // the instrument.
                triggers.addElected(order);
            }
        } else if (order.isResting()) {
            order.instrument.book.remove(order);
            order.quantityLots += lots;
            order.reopen(order.price(), order.leaves() + lots);
        } else {
            order.quantityLots += lots;
            triggers.resize(order, order.leaves() + lots);
        }
        state.openQuantities.recount(order);
    }

    private void announce(final EngineOrder order, final long oldLeaves) {
        events.amended(order, order.price(), oldLeaves, oldLeaves, false);
        if (order.waitingPlace == null) {
            // The order was just resting at this price, so it cannot match.
            order.instrument.rest(order);
            events.rested(order);
        } else if (order.waitingPlace == OrderPlace.WAITING) {
            execution.cascade().electIfReached(order);
        } else {
            execution.cascade().resume(order.instrument);
        }
    }

    /** Releases the hold for lots that will never be activated. The amendment event only reports the new balance. */
    private void release(final EngineOrder exit) {
        exit.rehold();
        events.amended(exit, exit.price(), exit.leaves(), exit.leaves(), exit.isResting());
    }
}
