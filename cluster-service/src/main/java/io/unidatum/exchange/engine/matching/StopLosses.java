package io.unidatum.exchange.engine.matching;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListType;

/**
 * Keeps a stop-loss open for as long as it has something to protect. A stop-loss is a stop among the exits of a list,
 * or a persistent stop. Before encoding version 9, no order counts as one.
 *
 * <p>A triggered stop-loss that cannot trade goes on standby instead of resting at its protection price. In the book
 * it would trade at that worst price, and would make the post-only quotes of a returning maker fail.
 */
public final class StopLosses {
    private final ExchangeState state;
    private final OrderEvents events;
    private final Exits exits;

    StopLosses(final ExchangeState state, final OrderEvents events, final Exits exits) {
        this.state = state;
        this.events = events;
        this.exits = exits;
    }

    public boolean isStopLoss(final EngineOrder order) {
        return order.has(OrderFlag.PERSISTENT)
                || OrderTypes.stopsLoss(order.type()) && order.isExit() && state.hasLastingStops();
    }

    /**
     * Whether an OCO leg stays linked when the other leg is triggered. In an OTO list, a leg that is not persistent
     * does not, which matches Binance's behaviour.
     */
    boolean outlivesTrigger(final EngineOrder leg) {
        return leg.has(OrderFlag.PERSISTENT) || isStopLoss(leg) && leg.list.type == ListType.BRACKET;
    }

    /** Whether a leg stays open when the other is cancelled for this reason. */
    public boolean outlivesCancel(final EngineOrder leg, final CancelReason reason) {
        return switch (reason) {
            case OTO -> false;
            case USER, MASS_CANCEL, OPERATOR, KILL_SWITCH, DEAD_MAN -> leg.has(OrderFlag.PERSISTENT);
            case DISCONNECT -> isStopLoss(leg) && leg.has(OrderFlag.KEEP_ON_DISCONNECT);
            default -> isStopLoss(leg);
        };
    }

    /** Whether a resting order goes on standby when the self-trade prevention of an incoming one removes it. */
    boolean outlivesSelfTrade(final EngineOrder maker, final EngineOrder taker) {
        return maker.has(OrderFlag.PERSISTENT) || isStopLoss(maker) && isStopLoss(taker);
    }

    /** Whether the unmatched remainder of a triggered order goes on standby. */
    boolean needsStandby(final EngineOrder order) {
        return order.has(OrderFlag.STANDBY) || order.isMarket() && isStopLoss(order);
    }

    /**
     * Unlinks a take-profit order that is about to close. Its stop inherits the link to the entry order and the part of
     * the hold that it needs.
     */
    void detach(final EngineOrder takeProfit) {
        final EngineOrder stop = takeProfit.linked;
        takeProfit.linked = null;
        stop.linked = null;
        if (stop.isExit()) {
            exits.promote(stop, takeProfit);
        }

        final long hold = stop.worstHold();
        takeProfit.hold(takeProfit.hold - hold);
        stop.hold(hold);
        state.openQuantities.recount(stop);
    }

    /**
     * Shrinks an order's persistent stop by a fill that has been settled but not yet reported.
     *
     * @return the stop; null if there is none, or if nothing is left for it to protect.
     */
    EngineOrder shrinkStopOf(final EngineOrder order, final long lots) {
        final EngineOrder stop = order.linked;
        if (stop == null || !stop.has(OrderFlag.PERSISTENT) || stop.leaves() <= lots) {
            return null;
        }
        stop.quantityLots -= lots;
        stop.instrument.triggers.resize(stop, stop.leaves() - lots);
        order.rehold();
        if (order.leaves() == 0) {
            // The take-profit order is filled but the stop still has open quantity. This happens if self-trade
            // prevention or reduce-only has reduced the take-profit order.
            detach(order);
        }
        return stop;
    }

    void reportShrunk(final EngineOrder stop, final long lots) {
        final long oldLeaves = stop.leaves() + lots;
        events.amended(stop, stop.price(), oldLeaves, oldLeaves, true);
    }

    /** Reports that a stop-loss has left the order book, and puts it on standby. */
    void withdraw(final EngineOrder stop) {
        events.amended(stop, stop.price(), stop.leaves(), stop.leaves(), false);
        standBy(stop);
    }

    void standBy(final EngineOrder stop) {
        stop.flags |= OrderFlag.STANDBY;
        stop.instrument.triggers.addStandby(stop);
        state.openQuantities.recount(stop);
    }
}
