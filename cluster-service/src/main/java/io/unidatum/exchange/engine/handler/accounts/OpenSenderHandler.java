package io.unidatum.exchange.engine.handler.accounts;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.AccountRegistry;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.engine.state.requests.Sender;
import io.unidatum.exchange.protocol.CommandRules;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;
import org.agrona.BitUtil;

/** Handles OpenSender. It writes no event, because no reader of the journal needs to know the senders. */
public final class OpenSenderHandler implements CommandHandler {
    private final OpenSenderDecoder decoder = new OpenSenderDecoder();
    private final ExchangeState state;

    public OpenSenderHandler(final ExchangeState state) {
        this.state = state;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), OpenSenderDecoder.SCHEMA_VERSION);
        final Sender.Identity identity = identityOf(command);
        if (identity == null) {
            return AccountRegistry.nonCustomerReason(command.account());
        }
        final long window = decoder.window();
        if (window < 1
                || window > (identity.isGateway() ? CommandRules.MAX_GATEWAY_WINDOW : CommandRules.MAX_FIRM_WINDOW)) {
            return RejectReason.INVALID_LIMIT;
        }
        final int rounded = Math.max(Sender.MIN_WINDOW, BitUtil.findNextPositivePowerOfTwo((int) window));
        final Sender sender = state.senders.open(identity, rounded, command.now(), state.hasSenderReserve());
        if (sender == null) {
            return RejectReason.OVERLOADED;
        }
        outcome.orderId(sender.epoch);
        return RejectReason.NONE;
    }

    private Sender.Identity identityOf(final Command command) {
        if (command.account() == 0) {
            return new Sender.Identity(command.principal(), 0, 0, 0);
        }
        final int account = state.accounts.customerOf(command);
        return account == NO_ACCOUNT
                ? null
                : new Sender.Identity(
                        Bytes32.ZERO,
                        state.accounts.id(account),
                        command.actor(),
                        state.accounts.id(state.accounts.master(account)));
    }
}
