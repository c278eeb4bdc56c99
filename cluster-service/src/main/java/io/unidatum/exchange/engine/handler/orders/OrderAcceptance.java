package io.unidatum.exchange.engine.handler.orders;

import io.unidatum.exchange.engine.base.ClientOrderId;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.events.SpecialOrderEvents;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.funds.KeySpendingLimit;
import io.unidatum.exchange.engine.state.funds.OrderFunds;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Accepts validated orders: assigns their ids, places their holds and writes the acceptance events. */
public final class OrderAcceptance {
    private final ExchangeState state;
    private final AccountRegistry accounts;
    private final OrderRecords orders;
    private final OrderFunds funds;
    private final OrderEvents events;
    private final SpecialOrderEvents specialEvents;

    public OrderAcceptance(
            final ExchangeState state, final OrderEvents events, final SpecialOrderEvents specialEvents) {
        this.state = state;
        this.accounts = state.accounts;
        this.orders = state.orders;
        this.funds = state.funds;
        this.events = events;
        this.specialEvents = specialEvents;
    }

    /** Returns the spending limit that the command's order would be charged to, or null if there is none. */
    KeySpendingLimit spendingLimitOf(final int order, final Command command) {
        return state.spendingLimits.of(orders.account(order), command.actor(), orders.heldAsset(order));
    }

    /** Checks the order's hold against the spending limit of the command's API key. */
    RejectReason checkSpending(final int order, final Command command) {
        return KeySpendingLimit.covers(spendingLimitOf(order, command), orders.hold(order), command.now())
                ? RejectReason.NONE
                : RejectReason.SPENDING_LIMIT;
    }

    /** Gives an order its id, time, connection and spending limit. */
    void number(final int order, final Command command, final ClientOrderId clientOrderId) {
        identify(order, command, clientOrderId);
        if (accounts.hasSpendingLimits(orders.account(order))) {
            charge(order, command);
        }
    }

    /** Gives an order its id, time and connection. */
    void identify(final int order, final Command command, final ClientOrderId clientOrderId) {
        orders.identify(order, state.takeOrderId(), clientOrderId, command.now());
        if (command.connectionId() != 0) {
            state.connections.assign(order, command.connectionId());
        }
    }

    /** Charges an order to the spending limit of the command's API key. */
    void charge(final int order, final Command command) {
        funds.chargeTo(order, spendingLimitOf(order, command));
    }

    /** Gives a quote that a mass quote keeps the spending limit and the connection that a new one would get. */
    void takeOver(final int quote, final Command command) {
        charge(quote, command);
        if (state.movesOrdersToLatestConnection()) {
            state.connections.assign(quote, command.connectionId());
        }
    }

    /** Places the order's hold and writes its acceptance events. */
    void announce(final int order, final Instrument instrument) {
        announce(order, instrument, balanceOf(order, instrument));
    }

    /** As above, for a caller that has the address of the {@linkplain #balanceOf balance}. */
    void announce(final int order, final Instrument instrument, final int balance) {
        final boolean isSpecial = orders.isSpecial(order);
        accounts.holdAt(balance, orders.hold(order));
        events.accepted(order, instrument, accounts.availableAt(balance), accounts.heldAt(balance));
        if (isSpecial) {
            specialEvents.terms(order);
        }
    }

    /** Returns the address of the balance in which an order holds funds. */
    int balanceOf(final int order, final Instrument instrument) {
        return accounts.balance(orders.account(order), instrument.heldSlot(orders.sideOrdinal(order)));
    }
}
