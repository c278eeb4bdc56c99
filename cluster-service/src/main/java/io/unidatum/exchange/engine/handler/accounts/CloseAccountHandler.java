package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.common.AccountStatus;
import io.unidatum.exchange.sbe.order.CloseAccountDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.stream.IntStream;

/** Handles CloseAccount, which closes all accounts of a firm. Their balances stay until MoveFunds takes them. */
public final class CloseAccountHandler implements CommandHandler {
    private final FixedText reasonText = new FixedText();
    private final ExchangeState state;
    private final AccountRegistry accounts;
    private final AccountEvents events;

    public CloseAccountHandler(final ExchangeState state, final AccountEvents events) {
        this.state = state;
        this.accounts = state.accounts;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        final int master = accounts.customerOf(command);
        if (master == NO_ACCOUNT) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        if (accounts.isSubAccount(master)) {
            return RejectReason.MASTER_ACCOUNT_ONLY;
        }
        reasonText.read(command.buffer(), command.blockOffset() + CloseAccountDecoder.reasonEncodingOffset());
        if (!reasonText.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        final int[] firm = IntStream.concat(IntStream.of(master), IntStream.of(state.details.subAccounts(master)))
                .toArray();
        if (IntStream.of(firm).anyMatch(account -> accounts.status(account) == AccountStatus.BLOCKED)) {
            return RejectReason.ACCOUNT_BLOCKED;
        }
        if (accounts.openOrdersOfFirm(master) != 0 || state.details.openWithdrawals(master) != 0) {
            return RejectReason.ACCOUNT_IN_USE;
        }
        for (final int account : firm) {
            if (!accounts.isClosed(account)) {
                accounts.status(state.barrier.preserveAccount(account), AccountStatus.CLOSED);
                events.accountChanged(account, reasonText);
            }
        }
        return RejectReason.NONE;
    }
}
