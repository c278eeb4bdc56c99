package io.unidatum.exchange.engine.dispatch;

import io.unidatum.exchange.engine.events.OrderEvents;
import io.unidatum.exchange.engine.journal.JournalFramer;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.state.AccountRegistry;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.Instrument;
import io.unidatum.exchange.engine.state.OrderRecords;
import io.unidatum.exchange.engine.state.Outcome;
import io.unidatum.exchange.engine.state.RequestCodes;
import io.unidatum.exchange.protocol.MessagePacker;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.event.OrderAcceptedEncoder;
import io.unidatum.exchange.sbe.event.OrderCancelledEncoder;
import io.unidatum.exchange.sbe.event.OrderRestedEncoder;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.NewOrderDecoder;

/**
 * Writes the events and the outcome of a command that {@link PlainOrders} has accepted. It completes the two cases that
 * affect no other order: a new order that only rests, and the cancel of an order without fills or terms. All other
 * cases continue in {@link OrderExecution}.
 */
final class PlainExecution {
    private static final long RESTED = RequestCodes.ofAccepted(OrderStatus.NEW, CancelReason.NULL_VAL);
    private static final long CANCELLED = RequestCodes.ofAccepted(OrderStatus.CANCELLED, CancelReason.USER);

    private final ExchangeState state;
    private final OrderRecords orders;
    private final AccountRegistry accounts;
    private final JournalFramer framer;
    private final CommandEvents events;
    private final CommandExecutor executor;
    private final OrderExecution execution;
    private final NumberedCommand command;
    private final Outcome outcome = new Outcome();

    PlainExecution(
            final ExchangeState state,
            final JournalFramer framer,
            final CommandEvents events,
            final CommandExecutor executor,
            final OrderExecution execution,
            final NumberedCommand command) {
        this.state = state;
        this.orders = state.orders;
        this.accounts = state.accounts;
        this.framer = framer;
        this.events = events;
        this.executor = executor;
        this.execution = execution;
        this.command = command;
    }

    /** Writes the acceptance of an order whose hold has been placed. {@link #rest} or {@link #match} must follow. */
    void announce(final int order, final int account, final Instrument instrument, final int balance) {
        final MessagePacker to = beginEvents(OrderAcceptedEncoder.TEMPLATE_ID, OrderAcceptedEncoder.BLOCK_LENGTH);
        final long available = accounts.availableAt(balance);
        OrderEvents.putAccepted(to, orders, accounts, order, account, instrument, available, accounts.heldAt(balance));
    }

    /** Puts a new order into the book, in which it does not cross. */
    void rest(final int order, final int account, final Instrument instrument) {
        final long id = orders.id(order);
        final long quantity = instrument.quantity(orders.leaves(order));
        state.openOrders.addPlain(account, order, id);
        instrument.rest(order);
        final MessagePacker to = framer.firstEvent(OrderRestedEncoder.TEMPLATE_ID, OrderRestedEncoder.BLOCK_LENGTH, id);
        OrderEvents.putRested(to, orders, order, instrument);
        final long last = framer.endAfterFirstEvents();
        command.answer(NewOrderDecoder.TEMPLATE_ID, RESTED, id, quantity, last - 1, last);
    }

    /** Executes any new order. */
    void match(final int order, final Instrument instrument) {
        handOver();
        execution.execute(order, instrument, outcome);
        finish(NewOrderDecoder.TEMPLATE_ID);
    }

    /** Ends a cancelled order without fills or terms, which has left the book and the indexes. */
    void release(final int order, final int account, final Instrument instrument) {
        final long id = orders.id(order);
        final int balance = accounts.balance(account, instrument.heldSlot(orders.sideOrdinal(order)));
        accounts.holdAt(balance, -orders.hold(order));
        final MessagePacker to = beginEvents(OrderCancelledEncoder.TEMPLATE_ID, OrderEvents.CANCELLED_LENGTH_0);
        OrderEvents.putCancelled(
                to, orders, accounts, order, instrument, balance, CancelReason.USER, true, orders.leaves(order), 0);
        orders.release(order);
        final long last = framer.endAfterFirstEvents();
        command.answer(CancelOrderDecoder.TEMPLATE_ID, CANCELLED, id, 0, last, last);
    }

    /** Cancels any order. */
    void cancel(final int order) {
        events.begin(state.time());
        handOver();
        execution.cancel(order, CancelReason.USER, outcome);
        finish(CancelOrderDecoder.TEMPLATE_ID);
    }

    /** Begins the command's events, and writes the first one up to the end of its origin. */
    private MessagePacker beginEvents(final int templateId, final int blockLength) {
        events.begin(state.time());
        final MessagePacker to = framer.firstEvent(templateId, blockLength, command.requestIdHigh());
        to.put(1, command.requestIdLow(), command.actor());
        return to;
    }

    /** Prepares for the general code to continue the command. */
    private void handOver() {
        events.attributeTo(command.requestIdHigh(), command.requestIdLow(), command.actor());
        outcome.reset(state.time());
    }

    private void finish(final int templateId) {
        executor.finish(templateId, outcome);
        command.answer(templateId, outcome);
    }
}
