package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.Money;
import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.engine.state.trading.TriggerBook;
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
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final OrderFunds funds;
    private final OrderEvents events;
    private final OrderExecution execution;
    private boolean hasQueued;

    Exits(final ExchangeState state, final OrderEvents events, final OrderExecution execution) {
        this.state = state;
        this.orders = state.orders;
        this.terms = state.terms;
        this.lists = state.lists;
        this.funds = state.funds;
        this.events = events;
        this.execution = execution;
    }

    /** Called after a list order's fill has been settled and before the trade event is written. */
    void onFill(final int order, final long lots) {
        final int exit = lists.exit(order);
        if (exit == NO_ORDER) {
            onExit(order);
            return;
        }
        final boolean grows = lists.type(exit) == ListType.BRACKET;
        if (orders.isBuy(order) && !orders.isBuy(exit)) {
            final long promised = lists.promisedLots(exit);
            lists.promisedLots(exit, grows ? promised + lots : Math.min(promised + lots, orders.quantityLots(exit)));
            funds.rehold(exit);
        }
        if (grows || orders.leaves(order) == 0) {
            lists.dueLots(exit, grows ? lists.dueLots(exit) + lots : lists.promisedLots(exit));
            queue(orders.id(exit));
        }
    }

    /** Called when a list order has been filled or cancelled. */
    void onClosed(final int order) {
        final int exit = lists.exit(order);
        if (exit == NO_ORDER) {
            onExit(order);
        } else {
            lists.entry(exit, NO_ORDER);
            queue(orders.id(exit));
        }
    }

    /** Called when an order trades, triggers or closes. If it is a first exit, queues its entry for cancellation. */
    void onExit(final int order) {
        if (!lists.contains(order)) {
            return;
        }
        lists.promisedLots(order, 0);
        lists.dueLots(order, 0);
        if (lists.entry(order) != NO_ORDER) {
            lists.exit(lists.entry(order), NO_ORDER);
            queue(orders.id(lists.entry(order)));
            lists.entry(order, NO_ORDER);
        }
    }

    /** Makes a stop-loss the first exit of its list, replacing a take-profit order that is about to close. */
    void promote(final int stop, final int takeProfit) {
        lists.entry(stop, lists.entry(takeProfit));
        lists.promisedLots(stop, lists.promisedLots(takeProfit));
        lists.dueLots(stop, lists.dueLots(takeProfit));
        if (lists.entry(takeProfit) != NO_ORDER) {
            lists.exit(lists.entry(takeProfit), stop);
            lists.entry(takeProfit, NO_ORDER);
        }
        queue(orders.id(stop));
    }

    /** Applies all queued updates. If they cancel the command's own order, the outcome is updated. */
    public void catchUp(final Outcome outcome) {
        if (hasQueued) {
            applyQueued(outcome);
            hasQueued = false;
        }
    }

    boolean hasQueued() {
        return hasQueued;
    }

    private void queue(final long orderId) {
        queued.offerLong(orderId);
        hasQueued = true;
        execution.cascade().onExitQueued();
    }

    private void applyQueued(final Outcome outcome) {
        while (!queued.isEmpty()) {
            final int order = state.openOrders.get(queued.pollLong());
            if (order == NO_ORDER) {
                continue;
            }
            if (orders.id(order) == lists.listId(order)) {
                execution.cancel(order, CancelReason.OTO, orders.id(order) == outcome.orderId() ? outcome : null);
            } else if (lists.dueLots(order) != 0) {
                wake(order);
            } else if (lists.entry(order) == NO_ORDER && orders.has(order, OrderFlag.PENDING)) {
                execution.cancel(order, CancelReason.OTO, null);
            } else if (lists.entry(order) == NO_ORDER && lists.promisedLots(order) != 0) {
                lists.promisedLots(order, 0);
                release(order);
            }
        }
    }

    private void wake(final int exit) {
        final int second = terms.linked(exit);
        final long lots = lists.dueLots(exit);
        if (!orders.has(exit, OrderFlag.PENDING)
                && !orders.instrument(exit).hasRoomFor(orders.sideOrdinal(exit), Money.addSaturating(lots, lots))) {
            onExit(exit);
            release(exit);
            return;
        }
        final long oldLeaves = orders.leaves(exit);
        final long oldLeavesOfSecond = second == NO_ORDER ? 0 : orders.leaves(second);
        lists.dueLots(exit, 0);
        lists.promisedLots(exit, lists.entry(exit) == NO_ORDER ? 0 : lists.promisedLots(exit) - lots);
        grow(exit, lots);
        if (second != NO_ORDER) {
            grow(second, lots);
        }
        funds.rehold(exit);
        announce(exit, oldLeaves);
        if (second != NO_ORDER) {
            announce(second, oldLeavesOfSecond);
        }
    }

    private void grow(final int order, final long lots) {
        final TriggerBook triggers = orders.instrument(order).triggers;
        if (orders.has(order, OrderFlag.PENDING)) {
            triggers.remove(order);
            orders.removeFlags(order, OrderFlag.PENDING);

            orders.reopen(order, orders.price(order), lots);
            if (orders.isConditional(order)) {
                triggers.add(order);
            } else {
                // Queue the exit instead of executing it now, so that it is not cancelled if its entry has just halted
                // the instrument.
                triggers.addElected(order);
            }
        } else if (orders.isResting(order)) {
            orders.instrument(order).book.remove(order);
            orders.reopen(order, orders.price(order), orders.leaves(order) + lots);
        } else {
            triggers.resize(order, orders.leaves(order) + lots);
        }
        state.openQuantities.recount(order);
    }

    private void announce(final int order, final long oldLeaves) {
        events.amended(order, orders.price(order), oldLeaves, oldLeaves, false);
        if (terms.waitingPlace(order) == null) {
            // The order was just resting at this price, so it cannot match.
            orders.instrument(order).rest(order);
            events.rested(order, orders.instrument(order));
        } else if (terms.waitingPlace(order) == OrderPlace.WAITING) {
            execution.cascade().electIfReached(order);
        } else {
            execution.cascade().resume(orders.instrument(order));
        }
    }

    /** Releases the hold for lots that will never be activated. The amendment event only reports the new balance. */
    private void release(final int exit) {
        funds.rehold(exit);
        events.amended(exit, orders.price(exit), orders.leaves(exit), orders.leaves(exit), orders.isResting(exit));
    }
}
