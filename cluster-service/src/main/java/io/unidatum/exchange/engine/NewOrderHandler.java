package io.unidatum.exchange.engine;

import io.unidatum.exchange.sbe.order.NewOrderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** NewOrder: checks it, holds its worst case, accepts it and has it executed, or wait for its trigger. */
final class NewOrderHandler implements CommandHandler {
    private final ExchangeState state;
    private final OrderDraft draft;
    private final OrderAcceptance acceptance;
    private final OrderExecution execution;

    NewOrderHandler(
            final ExchangeState state,
            final OrderFactory orders,
            final OrderAcceptance acceptance,
            final OrderExecution execution) {
        this.state = state;
        this.draft = new OrderDraft(state, orders);
        this.acceptance = acceptance;
        this.execution = execution;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        final NewOrderDecoder decoder = draft.decoder;
        decoder.wrap(
                command.buffer(),
                command.blockOffset(),
                command.blockLength(),
                command.version(NewOrderDecoder.BLOCK_LENGTH));
        final Account account = state.accounts.customer(command.account());
        if (account == null) {
            return AccountRegistry.whyNoCustomer(command.account());
        }
        if (state.retention.isOrderEntrySuspended()) {
            return RejectReason.ORDER_ENTRY_SUSPENDED;
        }
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        if (instrument == null) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        RejectReason reason = draft.checkForm(instrument, command.now(), true);
        if (reason != RejectReason.NONE) {
            return reason;
        }
        if (account.isBlocked()) {
            return RejectReason.ACCOUNT_BLOCKED;
        }

        final EngineOrder order = draft.create(account, instrument, command.now());
        reason = draft.check(order, command.now());
        if (reason == RejectReason.NONE) {
            reason = checkCover(order);
        }
        if (reason == RejectReason.NONE) {
            reason = acceptance.checkSpending(order, command);
        }
        if (reason != RejectReason.NONE) {
            state.orderPool.release(order);
            return reason;
        }
        account.countOrder(command.now());
        acceptance.number(order, command, draft.clientOrderId);
        acceptance.announce(order);
        execution.begin(order, outcome);
        return RejectReason.NONE;
    }

    private static RejectReason checkCover(final EngineOrder order) {
        order.hold = order.firstHold();
        if (order.hold == Money.OVERFLOW) {
            return RejectReason.NOTIONAL_OVERFLOW;
        }
        if (order.account.available(order.heldAsset()) < order.hold) {
            return RejectReason.INSUFFICIENT_BALANCE;
        }
        return order.mayRest && !order.instrument.hasRoomFor(order, order.leaves())
                ? RejectReason.QUANTITY_TOO_LARGE
                : RejectReason.NONE;
    }
}
