package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.matching.MassCancellation;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Handles KillSwitch, which blocks an account and cancels its open orders and those of its sub-accounts. */
public final class KillSwitchHandler implements CommandHandler {
    private final KillSwitchDecoder decoder = new KillSwitchDecoder();
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final AccountEvents events;
    private final MassCancellation cancellation;
    private final BackEndBlocks backEndBlocks;

    public KillSwitchHandler(
            final ExchangeState state,
            final AccountEvents events,
            final MassCancellation cancellation,
            final BackEndBlocks backEndBlocks) {
        this.state = state;
        this.events = events;
        this.cancellation = cancellation;
        this.backEndBlocks = backEndBlocks;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final int account = state.accounts.customerOf(command);
        if (account == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        reasonText.read(decoder.buffer(), decoder.offset() + KillSwitchDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        final boolean wasBlockedByBackEndOnly = backEndBlocks.onOtherBlock(account);
        // No rate limit refuses a kill switch, so repeating it must not add a row to the audit trail each time.
        if (!state.accounts.isBlockedItself(account)
                || wasBlockedByBackEndOnly
                || command.role() == Role.OPERATOR
                || !state.omitsRepeatedKillSwitches()) {
            // Ending the block of a closed account would reopen it, so such an account keeps its status.
            state.accounts.status(
                    account, state.accounts.isClosed(account) ? AccountStatus.CLOSED : AccountStatus.BLOCKED);
            events.accountChanged(account, reasonText);
        }
        cancellation.cancelBlocked(account);
        return RejectReason.NONE;
    }
}
