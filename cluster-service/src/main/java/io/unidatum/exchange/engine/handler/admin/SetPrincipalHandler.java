package io.unidatum.exchange.engine.handler.admin;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.Keys;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.events.AdminEvents;
import io.unidatum.exchange.engine.handler.CommandHandler;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.accounts.Principals;
import io.unidatum.exchange.engine.state.requests.Outcome;
import io.unidatum.exchange.sbe.common.BooleanType;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.RejectReason;
import io.unidatum.exchange.sbe.order.SetPrincipalDecoder;

/** Handles SetPrincipal, which grants or revokes the role of a public key. */
public final class SetPrincipalHandler implements CommandHandler {
    private final SetPrincipalDecoder decoder = new SetPrincipalDecoder();
    private final ExchangeState state;
    private final AdminEvents events;

    public SetPrincipalHandler(final ExchangeState state, final AdminEvents events) {
        this.state = state;
        this.events = events;
    }

    @Override
    public RejectReason onCommand(final Command command, final Outcome outcome) {
        decoder.wrap(command.buffer(), command.blockOffset(), command.blockLength(), command.version());
        final Bytes32 key = Keys.read(decoder.publicKey());
        if (key.equals(Bytes32.ZERO)) {
            return RejectReason.MALFORMED;
        }
        final Role role = decoder.role();
        final BooleanType enabled = decoder.enabled();
        if (role == Role.SBE_UNKNOWN
                || role == Role.NULL_VAL
                || role == Role.NODE && !state.hasNodeRole()
                || role == Role.ACCOUNTS && !state.hasAccountsRole()
                || enabled != BooleanType.TRUE && enabled != BooleanType.FALSE) {
            return RejectReason.UNKNOWN_ENUM_VALUE;
        }
        final boolean enable = enabled == BooleanType.TRUE;
        if (state.principals.wouldRemoveLastOperator(key, role, enable)) {
            return RejectReason.LAST_OPERATOR;
        }
        if (state.principals.isFull() && !state.principals.contains(key)) {
            return RejectReason.OVERLOADED;
        }
        state.principals.set(key, role, enable);
        events.principalChanged(new Principals.Grant(key, role, enable));
        return RejectReason.NONE;
    }
}
