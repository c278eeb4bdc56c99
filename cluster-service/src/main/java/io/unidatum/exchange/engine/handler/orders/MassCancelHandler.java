package io.unidatum.exchange.engine.handler.orders;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.BulkCancellation;
import io.unidatum.exchange.engine.matching.MassCancellation;
import io.unidatum.exchange.engine.matching.OrderSides;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountDetails;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.trading.Instrument;
import io.unidatum.exchange.sbe.common.CancelReason;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles MassCancel and FirmMassCancel, which have the same layout. They are accepted regardless of the status of the
 * account or the instrument, even if there is nothing to cancel.
 */
public final class MassCancelHandler implements CommandHandler {
    private final MassCancelDecoder decoder = new MassCancelDecoder();
    private final ExchangeState state;
    private final AccountDetails details;
    private final MassCancellation cancellation;
    private final BulkCancellation bulk;

    public MassCancelHandler(
            final ExchangeState state, final MassCancellation cancellation, final BulkCancellation bulk) {
        this.state = state;
        this.details = state.details;
        this.cancellation = cancellation;
        this.bulk = bulk;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final boolean isOperator = command.role() == Role.OPERATOR;
        final boolean isFirm = command.templateId() == FirmMassCancelDecoder.TEMPLATE_ID;
        final boolean isAllAccounts = isOperator && !isFirm && command.account() == 0;
        final int account = state.accounts.of(command);
        if (account == NO_ACCOUNT && !isAllAccounts) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        final Instrument instrument = state.instruments.get(decoder.instrumentId());
        if (instrument == null && decoder.instrumentId() != 0) {
            return RejectReason.UNKNOWN_INSTRUMENT;
        }
        final OrderSides sides = OrderSides.of(decoder.side());
        if (sides == null) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        final CancelReason reason = isOperator ? CancelReason.OPERATOR : CancelReason.MASS_CANCEL;
        final long sparesAfter = command.sparesAfter(state.hasCancelCutoffs());
        long cancelled = isAllAccounts
                ? bulk.cancelForAllAccounts(instrument, sides)
                : cancellation.cancel(account, instrument, sides, sparesAfter, reason);
        if (isFirm) {
            for (final int subAccount : details.subAccounts(account)) {
                cancelled += cancellation.cancel(subAccount, instrument, sides, sparesAfter, reason);
            }
        }
        outcome.leavesQuantity(cancelled);
        return RejectReason.NONE;
    }
}
