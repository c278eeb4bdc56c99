package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.matching.StopLosses;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.common.OrderStatus;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.ReplaceOrderDecoder;

/** Handles ReplaceOrder, which atomically cancels one order and places another. */
public final class ReplaceOrderHandler implements CommandHandler {
    private final ReplaceOrderDecoder decoder = new ReplaceOrderDecoder();

    private final ExchangeState state;
    private final OrderRecords orders;
    private final StopLosses stopLosses;

    /** A separate instance from the NewOrder handler, whose draft must never treat an order as cancelled. */
    private final NewOrderHandler newOrder;

    public ReplaceOrderHandler(
            final ExchangeState state,
            final OrderFactory factory,
            final OrderAcceptance acceptance,
            final OrderExecution execution) {
        this.state = state;
        this.orders = state.orders;
        this.stopLosses = execution.stopLosses();
        this.newOrder = new NewOrderHandler(state, factory, acceptance, execution);
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.customerOf(command);
        newOrder.draft.readGroupEntry(command, 0);
        final Instrument instrument = state.instruments.get(newOrder.draft.instrumentId());
        final RejectReason reason = newOrder.checkForm(command, account, instrument);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        final int old = state.openOrders.named(account, command.order());
        if (old == NO_ORDER || orders.instrument(old) != instrument) {
            return RejectReason.UNKNOWN_ORDER;
        }
        if (decoder.requiredStatus() != OrderStatus.NULL_VAL && decoder.requiredStatus() != orders.openStatus(old)) {
            return RejectReason.CANCEL_RESTRICTED;
        }
        newOrder.draft.replaced.ifCancelled(old, stopLosses);
        return newOrder.place(command, account, instrument, old, outcome);
    }
}
