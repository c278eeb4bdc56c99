package io.unidatum.exchange.engine.handler.accounts;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.WithdrawalEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.funds.Withdrawal;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.order.CancelWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/**
 * Handles CancelWithdrawal, which only records the request in the journal. The withdrawal stays open, because its payer
 * alone knows whether money has left. The command is also accepted for blocked accounts, and while order entry is
 * suspended.
 */
public final class CancelWithdrawalHandler implements CommandHandler {
    private final CancelWithdrawalDecoder decoder = new CancelWithdrawalDecoder();
    private final ExchangeState state;
    private final WithdrawalEvents events;

    public CancelWithdrawalHandler(final ExchangeState state, final WithdrawalEvents events) {
        this.state = state;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Withdrawal withdrawal = state.withdrawals.get(decoder.withdrawalId());
        if (withdrawal == null || withdrawal.account() != state.accounts.of(command)) {
            return RejectReason.UNKNOWN_WITHDRAWAL;
        }
        events.cancelRequested(withdrawal);
        return RejectReason.NONE;
    }
}
