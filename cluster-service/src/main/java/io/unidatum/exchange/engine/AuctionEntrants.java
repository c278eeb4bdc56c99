package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.common.TimeInForce;
import org.agrona.collections.LongArrayList;

/**
 * Lets triggered orders take part in a call auction. They enter the book just before it is uncrossed, and those that
 * cannot rest leave it right afterwards, so no market order is in the book between two commands.
 */
final class AuctionEntrants {
    /**
     * The ids of the entrants. Ids are stored instead of references, because triggering one order can close another.
     */
    private final LongArrayList ids = new LongArrayList();

    private final Outcome unused = new Outcome();
    private final ExchangeState state;
    private final OrderExecution execution;

    AuctionEntrants(final ExchangeState state, final OrderExecution execution) {
        this.state = state;
        this.execution = execution;
    }

    void enter(final Instrument instrument) {
        ids.clear();
        if (!state.knowsVersion9()) {
            return;
        }
        execution.exits().catchUp(unused);
        instrument.triggers.collectTriggered(ids);
        for (int i = 0; i < ids.size(); i++) {
            final EngineOrder order = state.openOrders.get(ids.getLong(i));
            if (order != null && mayEnter(order)) {
                execution.cascade().fire(order, unused);
            }
        }
    }

    /** Removes unfilled entrants from the book after the auction, unless they can rest. */
    void leave(final Instrument instrument) {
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

    /**
     * Returns whether a triggered order may take part in the auction. Fill-or-kill orders may not, because an auction
     * cannot guarantee a complete fill. Plain market orders may not either, because there is no best price from which
     * to compute their protection price.
     */
    private static boolean mayEnter(final EngineOrder order) {
        return order.mayRest
                || order.isConditional()
                        && order.timeInForce() != TimeInForce.FOK
                        && order.instrument.hasRoomFor(order, order.leaves());
    }
}
