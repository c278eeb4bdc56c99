package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListType;
import io.unidatum.exchange.sbe.common.OrderPlace;
import org.agrona.collections.LongArrayQueue;

/**
 * Keeps the exits of a list in step with their entry. The order book must not change while it is matched, so fills and
 * ends are only noted when they happen, and what follows from them is done before the next triggered order has its
 * turn.
 *
 * <p>The first exit holds for both. Sells that their entry buys the asset for take it with each fill; all others hold
 * their worst case from the start. So waking up never fails for want of funds.
 */
final class Exits {
    /** Ids of first exits, and of entries that have lost theirs. */
    private final LongArrayQueue noted = new LongArrayQueue();

    private final ExchangeState state;
    private final OrderEvents events;
    private final OrderExecution execution;

    Exits(final ExchangeState state, final OrderEvents events, final OrderExecution execution) {
        this.state = state;
        this.events = events;
        this.execution = execution;
    }

    /** An order of a list has traded and is settled; the event is still to be written. */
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
            noted.offerLong(exit.id);
        }
    }

    /** An order of a list has come to its end. */
    void onClosed(final EngineOrder order) {
        final EngineOrder exit = order.list.exit;
        if (exit == null) {
            onExit(order);
        } else {
            exit.list.entry = null;
            noted.offerLong(exit.id);
        }
    }

    /** An order has traded, was triggered or has ended: if it is a first exit, its entry must not fill any further. */
    void onExit(final EngineOrder order) {
        final ListPart part = order.list;
        if (part == null) {
            return;
        }
        part.promisedLots = 0;
        part.dueLots = 0;
        if (part.entry != null) {
            part.entry.list.exit = null;
            noted.offerLong(part.entry.id);
            part.entry = null;
        }
    }

    /** Makes a stop-loss the first exit, in place of a take profit that is about to end. */
    void promote(final EngineOrder stop, final EngineOrder takeProfit) {
        final ListPart former = takeProfit.list;
        stop.list.entry = former.entry;
        stop.list.promisedLots = former.promisedLots;
        stop.list.dueLots = former.dueLots;
        if (former.entry != null) {
            former.entry.list.exit = stop;
            former.entry = null;
        }
        noted.offerLong(stop.id);
    }

    /** Does what follows from all that was noted. The outcome takes it if it ends the command's own order. */
    void catchUp(final Outcome outcome) {
        while (!noted.isEmpty()) {
            final EngineOrder order = state.openOrders.get(noted.pollLong());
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
                // In the queue it outlasts a halt that the entry itself has caused.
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
            // It has just rested at this price, so there is nothing to match.
            order.instrument.book.rest(order);
            events.rested(order);
        } else if (order.waitingPlace == OrderPlace.WAITING) {
            execution.cascade().electIfReached(order);
        } else {
            execution.cascade().resume(order.instrument);
        }
    }

    /** Frees what an exit held for more than is awake. Its terms stay: the event is for the balance. */
    private void release(final EngineOrder exit) {
        exit.rehold();
        events.amended(exit, exit.price(), exit.leaves(), exit.leaves(), exit.isResting());
    }
}
