package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;
import static io.unidatum.exchange.engine.state.trading.OrderRecords.NO_ORDER;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.OrderExecution;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.OrderRecords;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Handles CancelOrder, which is accepted regardless of the status of the account or the instrument. */
public final class CancelOrderHandler implements CommandHandler {

    private final ExchangeState state;
    private final OrderRecords orders;
    private final OrderExecution execution;

    public CancelOrderHandler(final ExchangeState state, final OrderExecution execution) {
        this.state = state;
        this.orders = state.orders;
        this.execution = execution;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        final int account = state.accounts.of(command);
        if (account == NO_ACCOUNT) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final int order = state.openOrders.named(account, command.order());
        if (order == NO_ORDER) {
            return RejectReason.UNKNOWN_ORDER;
        }
        // A client order id may have been reused since a late cancel was sent, whereas an order id never is.
        if (command.order().orderId() == 0
                && orders.acceptedTime(order) > command.sparesAfter(state.hasCancelCutoffs())) {
            return state.hasCancelCutoffs() ? RejectReason.EXPIRED_COMMAND : RejectReason.UNKNOWN_ORDER;
        }
        execution.cancel(order, command.role() == Role.OPERATOR ? CancelReason.OPERATOR : CancelReason.USER, outcome);
        return RejectReason.NONE;
    }
}
