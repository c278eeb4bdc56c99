package io.unidatum.exchange.engine.matching;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.base.OrderFlag;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.trading.ListTerms;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.engine.state.trading.SpecialTermRecords;
import io.unidatum.exchange.protocol.OrderTermRules;
import io.unidatum.exchange.protocol.OrderTypes;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.ListType;

/**
 * Keeps a stop open for as long as it has something to protect: through a lack of liquidity, a self-trade, and the
 * fills or the end of its take profit.
 *
 * <p>A triggered stop that cannot trade goes on standby instead of resting at its protection price. In the book
 * it would trade at that worst price, and would make the post-only quotes of a returning maker fail.
 */
public final class StopLosses {
    private final ExchangeState state;
    private final OrderRecords orders;
    private final SpecialTermRecords terms;
    private final ListTerms lists;
    private final OrderFunds funds;
    private final OrderEvents events;
    private final Exits exits;

    StopLosses(final ExchangeState state, final OrderEvents events, final Exits exits) {
        this.state = state;
        this.orders = state.orders;
        this.terms = state.terms;
        this.lists = state.lists;
        this.funds = state.funds;
        this.events = events;
        this.exits = exits;
    }

    /** Whether an order is a stop that stays open after its trigger. Before encoding version 14, only some do. */
    public boolean isLasting(final int order) {
        return state.keepsEveryStop() ? OrderTypes.stopsLoss(orders.type(order)) : outlivesTakeProfit(order);
    }

    /**
     * Whether a stop stays when the exchange ends its take profit. The stop of a plain pair does not, as the rules of
     * Binance and FIX demand. Before encoding version 9, no stop does.
     */
    private boolean outlivesTakeProfit(final int order) {
        return orders.has(order, OrderFlag.SHRINKING)
                || OrderTypes.stopsLoss(orders.type(order)) && lists.isExit(order) && state.hasLastingStops();
    }

    /**
     * Whether an OCO leg stays linked when the other leg is triggered. In an OTO list, a leg that does not shrink
     * is cancelled, which matches Binance's behaviour.
     */
    boolean outlivesTrigger(final int leg) {
        return orders.has(leg, OrderFlag.SHRINKING) || outlivesTakeProfit(leg) && lists.type(leg) == ListType.BRACKET;
    }

    /** Whether a leg stays open when the other is cancelled for this reason. */
    public boolean outlivesCancel(final int leg, final CancelReason reason) {
        return switch (reason) {
            case OTO -> false;
            case USER, MASS_CANCEL, OPERATOR, KILL_SWITCH, DEAD_MAN -> orders.has(leg, OrderFlag.PERSISTENT);
            case DISCONNECT -> outlivesTakeProfit(leg) && orders.has(leg, OrderFlag.KEEP_ON_DISCONNECT);
            default -> outlivesTakeProfit(leg);
        };
    }

    /** Whether a resting order goes on standby when the self-trade prevention of an incoming one removes it. */
    boolean outlivesSelfTrade(final int maker, final int taker) {
        return orders.has(maker, OrderFlag.PERSISTENT) || isLasting(maker) && isLasting(taker);
    }

    /** Whether the unmatched remainder of a triggered order goes on standby. */
    boolean needsStandby(final int order) {
        if (!orders.isMarket(order)) {
            return orders.has(order, OrderFlag.STANDBY);
        }
        return isLasting(order) && !OrderTermRules.isImmediate(orders.timeInForce(order)) && !hasActiveExits(order);
    }

    /** The remainder of such an entry must not wait, because it could later meet its own take profit. */
    private boolean hasActiveExits(final int order) {
        return lists.contains(order)
                && lists.type(order) == ListType.BRACKET
                && !lists.isExit(order)
                && orders.filledLots(order) != 0;
    }

    /**
     * Unlinks a take-profit order that is about to close. Its stop inherits the link to the entry order and the part of
     * the hold that it needs.
     */
    void detach(final int takeProfit) {
        final int stop = terms.unlink(takeProfit);
        if (lists.isExit(stop)) {
            exits.promote(stop, takeProfit);
        }

        final long hold = funds.worstHold(stop);
        funds.changeHold(takeProfit, orders.hold(takeProfit) - hold);
        funds.changeHold(stop, hold);
        state.openQuantities.recount(stop);
    }

    /**
     * Shrinks an order's stop by a fill that has been settled but not yet reported.
     *
     * @return the stop; NO_ORDER if there is none, or if nothing is left for it to protect.
     */
    int shrinkStopOf(final int order, final long lots) {
        final int stop = terms.linked(order);
        if (stop == NO_ORDER || !orders.has(stop, OrderFlag.SHRINKING) || orders.leaves(stop) <= lots) {
            return NO_ORDER;
        }
        orders.instrument(stop).triggers.resize(stop, orders.leaves(stop) - lots);
        funds.rehold(order);
        if (orders.leaves(order) == 0) {
            // The take-profit order is filled but the stop still has open quantity. This happens if self-trade
            // prevention or reduce-only has reduced the take-profit order.
            detach(order);
        }
        return stop;
    }

    void reportShrunk(final int stop, final long lots) {
        final long oldLeaves = orders.leaves(stop) + lots;
        events.amended(stop, orders.price(stop), oldLeaves, oldLeaves, true);
    }

    /** Reports that a stop has left the order book, and puts it on standby. */
    void withdraw(final int stop) {
        events.amended(stop, orders.price(stop), orders.leaves(stop), orders.leaves(stop), false);
        standBy(stop);
    }

    void standBy(final int stop) {
        orders.addFlags(stop, OrderFlag.STANDBY);
        orders.instrument(stop).triggers.addStandby(stop);
        state.openQuantities.recount(stop);
    }
}
