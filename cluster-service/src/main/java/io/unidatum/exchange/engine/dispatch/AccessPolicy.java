package io.unidatum.exchange.engine.dispatch;

import io.unidatum.exchange.engine.base.Bytes32;
import io.unidatum.exchange.engine.base.EngineLimits;
import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.command.SenderCheck;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.RequestTable;
import io.unidatum.exchange.protocol.CommandIdentity;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.GenesisDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.RejectReason;

/** Checks that a command's sender is authorised, that it has not expired, and that any required signature is valid. */
public final class AccessPolicy {
    private final ExchangeState state;
    private final CommandRouter router;
    private final SenderCheck senders;

    public AccessPolicy(final ExchangeState state, final CommandRouter router, final SenderCheck senders) {
        this.state = state;
        this.router = router;
        this.senders = senders;
    }

    public RejectReason check(final Command command) {
        final Bytes32 principal = command.principal();
        RejectReason reason = checkAuthority(command, principal);
        if (reason == RejectReason.NONE) {
            reason = checkValidity(command);
        }
        // Verify the signature last, because it is by far the most expensive check.
        return reason == RejectReason.NONE && needsProof(command) && !command.isProvenBy(principal, senders)
                ? RejectReason.NOT_PROVEN
                : reason;
    }

    private RejectReason checkAuthority(final Command command, final Bytes32 principal) {
        final Role role = state.principals.roleOf(principal);
        command.role(role);
        if (command.templateId() == GenesisDecoder.TEMPLATE_ID) {
            final boolean itsOwnKey = !principal.equals(Bytes32.ZERO) && principal.equals(router.genesisKey(command));
            return itsOwnKey && (!state.initialised() || role == Role.OPERATOR)
                    ? RejectReason.NONE
                    : RejectReason.NOT_AUTHORISED;
        }
        if (!state.initialised()) {
            return RejectReason.NOT_INITIALISED;
        }
        return router.mayBeSentBy(command, role) ? RejectReason.NONE : RejectReason.NOT_AUTHORISED;
    }

    /** Whether the command must be signed. A replay has no second effect: a request id is kept until validUntil. */
    private boolean needsProof(final Command command) {
        return senders != SenderCheck.NONE
                && state.hasSignedCommands()
                && CommandProof.isNeeded(command.templateId(), command.account());
    }

    /** Checks that the command is in time or may be late, and does not claim too long a life. */
    RejectReason checkValidity(final Command command) {
        final long deadline = deadline(state, command.validUntil());
        if (deadline < command.now()) {
            return isLateCancel(command) || getsStoredOutcome(command)
                    ? RejectReason.NONE
                    : RejectReason.EXPIRED_COMMAND;
        }
        return isInTime(state, command.validUntil()) ? RejectReason.NONE : RejectReason.VALID_UNTIL_TOO_FAR;
    }

    /** Whether a command's deadline has not passed, and is not too far ahead. */
    private static boolean isInTime(final ExchangeState state, final long validUntil) {
        final long deadline = deadline(state, validUntil);
        return deadline >= state.time() && deadline - state.time() <= EngineLimits.MAX_VALID_UNTIL_AHEAD_NS;
    }

    private static long deadline(final ExchangeState state, final long validUntil) {
        return validUntil < 0 && state.hasDeadlines() ? ValidUntil.deadlineNs(validUntil) : validUntil;
    }

    /** An operator's cancels still expire: a signed one could otherwise be replayed for ever. */
    private boolean isLateCancel(final Command command) {
        return state.executesLateCancels()
                && command.role() == Role.GATEWAY
                && (command.validUntil() > 0 || ValidUntil.isWindow(command.validUntil()))
                && command.isCancel()
                && !mayRepeatKillSwitch(command);
    }

    /** Once an earlier copy would have been forgotten, a kill switch could undo an operator's end of the block. */
    private static boolean mayRepeatKillSwitch(final Command command) {
        return command.templateId() == KillSwitchDecoder.TEMPLATE_ID
                && ValidUntil.deadlineNs(command.validUntil()) < command.now() - ProtocolLimits.RETRY_PERIOD_NS;
    }

    private boolean getsStoredOutcome(final Command command) {
        return (state.answersLateRetries()
                        || command.validUntil() == ValidUntil.REPLAY_ONLY && state.answersReplayOnlyRequests())
                && command.isIdentifiedBy(CommandIdentity.REQUEST_ID)
                && state.requests.find(command.requestIdHigh(), command.requestIdLow()) != RequestTable.NONE;
    }
}
