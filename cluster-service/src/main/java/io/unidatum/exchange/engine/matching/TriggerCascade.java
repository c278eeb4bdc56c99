package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.book.PriceLevel;
import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.events.SpecialOrderEvents;
import io.unidatum.exchange.engine.rules.OrderRules;
import io.unidatum.exchange.engine.rules.ProtectionPrice;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.InstrumentStatus;

/**
 * Elects conditional orders when the last price reaches their trigger, and drains the queues of elected orders at the
 * end of each command. Each is executed like a new order and may elect others. The loop is iterative, so a cascade of
 * any length uses constant stack space.
 */
public final class TriggerCascade {
    private final ExchangeState state;
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final OrderFunds funds;
    private final OrderEvents orderEvents;
    private final SpecialOrderEvents events;
    private final OrderExecution execution;
    private final Exits exits;
    /** A scratch outcome for triggered orders other than the command's own, whose results are not returned. */
    private final Outcome ignoredOutcome = new Outcome();

    /** The head of the FIFO queue of instruments that have elected or standby orders to process. */
    private Instrument first;

    private Instrument last;
    private boolean hasWork;

    TriggerCascade(
            final ExchangeState state,
            final OrderEvents orderEvents,
            final SpecialOrderEvents events,
            final OrderExecution execution,
            final Exits exits) {
        this.state = state;
        this.orders = state.orders;
        this.terms = state.terms;
        this.funds = state.funds;
        this.orderEvents = orderEvents;
        this.events = events;
        this.execution = execution;
        this.exits = exits;
    }

    /** Elects a waiting order if the last price has already reached its trigger. */
    public void electIfReached(final int order) {
        final Instrument instrument = orders.instrument(order);
        if (instrument.triggers.isReached(order)) {
            instrument.triggers.elect(order);
            resume(instrument);
        }
    }

    /** Elects the orders triggered by the trades of the last execution. */
    void onTraded(final Instrument instrument) {
        if (instrument.triggers.isWaiting()) {
            instrument.triggers.elect(instrument.lowestTraded(), instrument.highestTraded(), state.barrier);
            resume(instrument);
        }
        instrument.forgetTraded();
    }

    /** Queues an instrument for processing if it has elected or standby orders. */
    public void resume(final Instrument instrument) {
        if (instrument.inCascade() || !(instrument.triggers.hasElected() || instrument.triggers.hasStandby())) {
            return;
        }
        hasWork = true;
        instrument.inCascade(true);
        if (last == null) {
            first = instrument;
        } else {
            last.nextInCascade(instrument);
        }
        last = instrument;
    }

    /** Whether {@link #run} may have anything to do. */
    public boolean hasWork() {
        return hasWork;
    }

    /** Notes that {@link Exits} has queued an update. */
    void onExitQueued() {
        hasWork = true;
    }

    /** Drains the queues of all instruments whose status allows triggered orders to execute. */
    public void run() {
        run(ignoredOutcome);
    }

    /** Runs the cascade, and updates the outcome if the cascade affects the command's own order. */
    public void run(final Outcome outcome) {
        exits.catchUp(outcome);
        if (first != null) {
            drain(outcome);
        }
        hasWork = exits.hasQueued();
    }

    private void drain(final Outcome outcome) {
        while (first != null) {
            final Instrument instrument = first;
            if (instrument.status() == InstrumentStatus.AUCTION
                    && state.showsTriggeredOrdersInAuctions()
                    && !instrument.isClosedByPurge()) {
                execution.entrants().show(instrument, outcome);
            }
            int order = instrument.triggers.next(instrument.book);
            while (order != NO_ORDER && mayRun(instrument)) {
                fire(order, outcome);
                exits.catchUp(outcome);
                order = instrument.triggers.next(instrument.book);
            }
            first = instrument.nextInCascade();
            last = first == null ? null : last;
            instrument.nextInCascade(null);
            instrument.inCascade(false);
        }
    }

    /** Executes an elected order from the queue, or an order that was on standby. */
    void fire(final int order, final Outcome outcome) {
        if (state.overdue.mayExist() && execution.overdueRemoval().remove(order)) {
            return;
        }
        state.barrier.preserveOrder(order);
        if (!orders.isConditional(order) && orders.isMarket(order) && state.remeasuresBandOfMarketExits()) {
            measureBand(order);
        }
        orders.instrument(order).triggers.remove(order);
        if (!orders.isConditional(order)) {
            execution.execute(order, orders.instrument(order), ignoredOutcome);
            return;
        }
        if (!orders.has(order, OrderFlag.SUSPENDED)) {
            trigger(order, outcome);
        }
        orders.removeFlags(order, OrderFlag.INTERRUPTED);
        execution.execute(
                order, orders.instrument(order), orders.id(order) == outcome.orderId() ? outcome : ignoredOutcome);
    }

    /**
     * Whether the instrument's status allows triggered orders to execute. From encoding version 9 on, they wait while
     * the instrument is post-only, because that status would cancel most of them. They also wait for a purge.
     */
    private boolean mayRun(final Instrument instrument) {
        return state.holdsTriggeredOrdersUntilOpen()
                ? instrument.status() == InstrumentStatus.OPEN && !instrument.isClosedByPurge()
                : OrderRules.acceptsTriggeredOrders(instrument);
    }

    private void trigger(final int order, final Outcome outcome) {
        exits.onExit(terms.holder(order));
        orders.reopen(
                order,
                orders.isMarket(order) ? protectionFrom(order, terms.stopTicks(order)) : orders.price(order),
                orders.leaves(order));
        if (terms.linked(order) != NO_ORDER && !execution.stopLosses().outlivesTrigger(terms.linked(order))) {
            takeOver(order, outcome);
        } else {
            funds.rehold(order);
        }
        events.triggered(order);
        // Process pending exit updates first. Otherwise an exit order could trade against the remainder of its entry
        // order.
        exits.catchUp(outcome);
    }

    /** Recomputes the protection price of an activated market exit from the current order book. */
    private void measureBand(final int order) {
        if (state.overdue.mayExist()) {
            execution
                    .overdueRemoval()
                    .clearTop(
                            orders.instrument(order),
                            orders.account(order),
                            orders.side(order),
                            OverdueRemoval.anyPrice(orders.side(order)));
        }
        final PriceLevel best =
                orders.instrument(order).book.best(orders.side(order).opposite());
        final long oldTicks = orders.price(order);
        final long ticks = best == null
                ? oldTicks
                : ProtectionPrice.bound(
                        state, orders.instrument(order), orders.side(order), protectionFrom(order, best.price()));
        if (ticks != oldTicks) {
            orders.reopen(order, ticks, orders.leaves(order));
            funds.rehold(order);
            orderEvents.amended(order, oldTicks, orders.leaves(order), orders.leaves(order), true);
        }
    }

    /** Returns the protection price for a reference price. A buy is capped at the price that its hold covers. */
    private long protectionFrom(final int order, final long referenceTicks) {
        final long ticks = ProtectionPrice.ticks(orders.instrument(order), orders.side(order), referenceTicks);
        if (!orders.isBuy(order)) {
            return ticks;
        }
        return ticks == Money.OVERFLOW ? orders.price(order) : Math.min(ticks, orders.price(order));
    }

    /** Moves the required part of the pair's hold to the triggered leg, then cancels the other leg to free the rest. */
    private void takeOver(final int order, final Outcome outcome) {
        final int other = terms.unlink(order);
        final long hold = funds.worstHold(order);
        funds.changeHold(other, orders.hold(other) + orders.hold(order) - hold);
        funds.changeHold(order, hold);
        execution.cancel(other, CancelReason.OCO, orders.id(other) == outcome.orderId() ? outcome : null);
    }
}
