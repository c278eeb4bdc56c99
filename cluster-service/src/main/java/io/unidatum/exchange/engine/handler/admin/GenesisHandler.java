package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.FixedText;
import io.unidatum.exchange.engine.base.Keys;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AccountEvents;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.protocol.FeeSchedule;
import io.unidatum.exchange.protocol.ReservedAccounts;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.GenesisDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Handles Genesis, which creates the first operator, fee tier 0 and the reserved accounts. */
public final class GenesisHandler implements CommandHandler {
    private final GenesisDecoder decoder = new GenesisDecoder();
    private final ExchangeState state;
    private final AdminEvents events;
    private final AccountEvents accountEvents;

    public GenesisHandler(final ExchangeState state, final AdminEvents events, final AccountEvents accountEvents) {
        this.state = state;
        this.events = events;
        this.accountEvents = accountEvents;
    }

    /** Returns the first operator's key from the command. */
    public Bytes32 operatorKey(final Command command) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        return Keys.read(decoder.operatorKey());
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        if (state.initialised()) {
            return RejectReason.ALREADY_INITIALISED;
        }
        final Bytes32 operatorKey = operatorKey(command);
        final FixedText clusterName =
                new FixedText().read(decoder.buffer(), decoder.offset() + GenesisDecoder.clusterNameEncodingOffset());
        if (!clusterName.isPrintable()) {
            return RejectReason.INVALID_NAME;
        }
        if (!FeeHandlers.areValid(state, decoder.makerRate(), decoder.takerRate())) {
            return RejectReason.INVALID_RATE;
        }

        state.initialised(true);
        state.clusterName.read(decoder.buffer(), decoder.offset() + GenesisDecoder.clusterNameEncodingOffset());
        state.principals.set(operatorKey, Role.OPERATOR, true);
        events.genesisApplied(operatorKey, clusterName);
        state.fees.set(0, new FeeSchedule.Rates(decoder.makerRate(), decoder.takerRate()));
        events.feeTierChanged(0, decoder.makerRate(), decoder.takerRate());
        createReserved(ReservedAccounts.FEES);
        createReserved(ReservedAccounts.HOUSE);
        createReserved(ReservedAccounts.CLEARING);
        return RejectReason.NONE;
    }

    private void createReserved(final long id) {
        accountEvents.accountChanged(state.accounts.create(id), FixedText.EMPTY);
    }
}
