package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.CreateAccountDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Handles CreateAccount, which opens a customer's account. */
public final class CreateAccountHandler implements CommandHandler {
    private final CreateAccountDecoder decoder = new CreateAccountDecoder();
    private final ExchangeState state;
    private final AccountEvents events;

    public CreateAccountHandler(final ExchangeState state, final AccountEvents events) {
        this.state = state;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        if (command.account() < ReservedAccounts.FIRST_CUSTOMER) {
            return RejectReason.RESERVED_ACCOUNT;
        }
        if (state.accounts.of(command) != NO_ACCOUNT) {
            return RejectReason.ALREADY_EXISTS;
        }
        // Only an operator may assign a tier other than 0.
        if (!state.fees.exists(decoder.feeTier()) || command.role() == Role.ACCOUNTS && decoder.feeTier() != 0) {
            return RejectReason.UNKNOWN_FEE_TIER;
        }
        final RejectReason room = state.capacity.check(Resource.ACCOUNTS, NO_ACCOUNT, 1);
        if (room != RejectReason.NONE) {
            return room;
        }
        final int account = state.accounts.create(command.account());
        state.accounts.feeTier(account, decoder.feeTier());
        events.accountChanged(account, FixedText.EMPTY);
        return RejectReason.NONE;
    }
}
