package io.unidatum.exchange.engine;

import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;

/**
 * Lets orders wait for their trigger, elects them when the last price reaches it, and works their queues off at the end
 * of each command: one by one, each executed like a new order, which may elect more. So a chain of any length takes no
 * more stack than a single one.
 */
final class TriggerCascade {
    private final ExchangeState state;
    private final OrderEvents orderEvents;
    private final SpecialOrderEvents events;
    private final OrderExecution execution;
    private final Exits exits;
    /** Nobody asks what becomes of any other triggered order than the command's own. */
    private final Outcome unasked = new Outcome();

    /** Instruments with elected orders that may have their turn, in the order in which that came to be. */
    private Instrument first;

    private Instrument last;

    TriggerCascade(
            final ExchangeState state,
            final OrderEvents orderEvents,
            final SpecialOrderEvents events,
            final OrderExecution execution,
            final Exits exits) {
        this.state = state;
        this.orderEvents = orderEvents;
        this.events = events;
        this.execution = execution;
        this.exits = exits;
    }

    /** Elects an order that waits if the last price is where it waits for it. */
    void electIfReached(final EngineOrder order) {
        final Instrument instrument = order.instrument;
        final long lastTicks = instrument.lastPrice / instrument.tickSize;
        if (lastTicks != 0 && TriggerBook.isReached(order, lastTicks)) {
            instrument.triggers.elect(order);
            resume(instrument);
        }
    }

    /** Elects what the prices of an execution's trades trigger. */
    void onTraded(final Instrument instrument) {
        if (instrument.triggers.isWaiting()) {
            instrument.triggers.elect(instrument.lowestTraded, instrument.highestTraded);
            resume(instrument);
        }
        instrument.lowestTraded = Long.MAX_VALUE;
        instrument.highestTraded = 0;
    }

    /** Marks an instrument whose queue may go on. */
    void resume(final Instrument instrument) {
        if (instrument.inCascade || !(instrument.triggers.hasElected() || instrument.triggers.hasStandby())) {
            return;
        }
        instrument.inCascade = true;
        if (last == null) {
            first = instrument;
        } else {
            last.nextInCascade = instrument;
        }
        last = instrument;
    }

    /** Works off the queues of all instruments that let triggered orders in. */
    void run() {
        run(unasked);
    }

    /** As above, for a command: its outcome also covers what this does to its own order. */
    void run(final Outcome outcome) {
        exits.catchUp(outcome);
        while (first != null) {
            final Instrument instrument = first;
            EngineOrder order = instrument.triggers.next(instrument.book);
            while (order != null && mayRun(instrument)) {
                fire(order, outcome);
                exits.catchUp(outcome);
                order = instrument.triggers.next(instrument.book);
            }
            first = instrument.nextInCascade;
            last = first == null ? null : last;
            instrument.nextInCascade = null;
            instrument.inCascade = false;
        }
    }

    /** Executes an order from the queue or from standby. */
    void fire(final EngineOrder order, final Outcome outcome) {
        if (!order.isConditional() && order.isMarket() && state.knowsVersion9()) {
            measureBand(order);
        }
        order.instrument.triggers.remove(order);
        if (!order.isConditional()) {
            execution.execute(order, unasked);
            return;
        }
        if (!order.has(OrderFlag.SUSPENDED)) {
            trigger(order, outcome);
        }
        order.flags &= ~OrderFlag.INTERRUPTED;
        execution.execute(order, order.id == outcome.orderId ? outcome : unasked);
    }

    /** A post-only instrument would cancel most triggered orders, so from encoding version 9 on they wait. */
    private boolean mayRun(final Instrument instrument) {
        return state.knowsVersion9()
                ? instrument.status == InstrumentStatus.OPEN
                : OrderRules.letsTriggeredIn(instrument);
    }

    private void trigger(final EngineOrder order, final Outcome outcome) {
        exits.onExit(order.holder());
        order.reopen(order.isMarket() ? protectionFrom(order, order.stopTicks) : order.price(), order.leaves());
        if (order.linked != null && !execution.stopLosses().outlivesTrigger(order.linked)) {
            takeOver(order, outcome);
        } else {
            order.rehold();
        }
        events.triggered(order);
        // An exit would otherwise meet the rest of its own entry in the order book.
        exits.catchUp(outcome);
    }

    /** Gives a market order that has waited for its entry the protection price of the present order book. */
    private void measureBand(final EngineOrder order) {
        final PriceLevel best = order.instrument.book.best(order.side().opposite());
        final long oldTicks = order.price();
        final long ticks = best == null ? oldTicks : protectionFrom(order, best.price());
        if (ticks != oldTicks) {
            order.reopen(ticks, order.leaves());
            order.rehold();
            orderEvents.amended(order, oldTicks, order.leaves(), order.leaves(), true);
        }
    }

    /** A buy never gets a higher price than the one that it holds funds for. */
    private static long protectionFrom(final EngineOrder order, final long referenceTicks) {
        final long ticks = Protection.ticks(order.instrument, order.side(), referenceTicks);
        if (!order.isBuy()) {
            return ticks;
        }
        return ticks == Money.OVERFLOW ? order.price() : Math.min(ticks, order.price());
    }

    /** The triggered leg takes what it needs out of the pair's hold; the other leg ends, and releases the rest. */
    private void takeOver(final EngineOrder order, final Outcome outcome) {
        final EngineOrder other = order.linked;
        order.linked = null;
        other.linked = null;
        final long hold = order.worstHold();
        other.hold(other.hold + order.hold - hold);
        order.hold(hold);
        execution.cancel(other, CancelReason.OCO, other.id == outcome.orderId ? outcome : null);
    }
}
