package io.unidatum.exchange.engine.handler.orders;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.events.SpecialOrderEvents;
import io.unidatum.exchange.engine.state.ClientOrderId;
import io.unidatum.exchange.engine.state.EngineOrder;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.KeySpendingLimit;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Accepts validated orders: assigns their ids, places their holds and writes the acceptance events. */
public final class OrderAcceptance {
    private final ExchangeState state;
    private final OrderEvents events;
    private final SpecialOrderEvents specialEvents;

    public OrderAcceptance(
            final ExchangeState state, final OrderEvents events, final SpecialOrderEvents specialEvents) {
        this.state = state;
        this.events = events;
        this.specialEvents = specialEvents;
    }

    /** Returns the spending limit that the command's order would be charged to, or null if there is none. */
    KeySpendingLimit spendingLimitOf(final EngineOrder order, final Command command) {
        return state.spendingLimits.of(order.account, command.actor(), order.heldAsset());
    }

    /** Checks the order's hold against the spending limit of the command's API key. */
    RejectReason checkSpending(final EngineOrder order, final Command command) {
        return KeySpendingLimit.covers(spendingLimitOf(order, command), order.hold, command.now())
                ? RejectReason.NONE
                : RejectReason.SPENDING_LIMIT;
    }

    /** Gives an order its id, time, connection and spending limit. */
    void number(final EngineOrder order, final Command command, final ClientOrderId clientOrderId) {
        identify(order, command, clientOrderId);
        charge(order, command);
    }

    /** Gives an order its id, time and connection. */
    void identify(final EngineOrder order, final Command command, final ClientOrderId clientOrderId) {
        order.id = state.nextOrderId++;
        order.acceptedTime = command.now();
        state.connections.assign(order, command.connectionId());
        clientOrderId.copyTo(order, state.hashing);
    }

    /** Charges an order to the spending limit of the command's API key. */
    void charge(final EngineOrder order, final Command command) {
        order.chargeTo(spendingLimitOf(order, command));
    }

    /** Gives a quote that a mass quote keeps the spending limit and the connection that a new one would get. */
    void takeOver(final EngineOrder quote, final Command command) {
        charge(quote, command);
        if (state.movesOrdersToLatestConnection()) {
            state.connections.assign(quote, command.connectionId());
        }
    }

    /** Places the order's hold and writes its acceptance events. */
    void announce(final EngineOrder order) {
        order.account.hold(order.heldAsset(), order.hold);
        events.accepted(order);
        if (order.special) {
            specialEvents.terms(order);
        }
    }
}
