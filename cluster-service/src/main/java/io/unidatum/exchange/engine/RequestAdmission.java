package io.unidatum.exchange.engine;

import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.FirmMassCancelDecoder;
import io.unidatum.exchange.sbe.order.KillSwitchDecoder;
import io.unidatum.exchange.sbe.order.MassCancelDecoder;
import io.unidatum.exchange.sbe.order.MassQuoteDecoder;
import io.unidatum.exchange.sbe.order.OpenSenderDecoder;
import io.unidatum.exchange.sbe.order.RequestWithdrawalDecoder;
import io.unidatum.exchange.sbe.order.SetConnectionDecoder;
import io.unidatum.exchange.sbe.order.SetDeadManTimerDecoder;
import io.unidatum.exchange.sbe.order.SetFirmDeadManTimerDecoder;

/**
 * Decides whether the request store has room for a new request. Part of the store is reserved for low-volume firms and
 * counted separately, so that a flood of requests, even of cancels, cannot lock those firms out.
 */
final class RequestAdmission {
    /** Protective commands, such as cancels, are still stored until the store exceeds its limit by a quarter. */
    private static final int HEADROOM_DIVISOR = 4;

    enum Verdict {
        REMEMBER,
        REMEMBER_IN_RESERVE,
        /** Executes the command without remembering it, so a retry executes it again. */
        EXECUTE_ONLY,
        REFUSE
    }

    private final ExchangeState state;

    RequestAdmission(final ExchangeState state) {
        this.state = state;
    }

    Verdict admit(final Command command) {
        final RequestStore requests = state.requests;
        if (!state.knowsVersion10()) {
            return requests.isFull() ? Verdict.REFUSE : Verdict.REMEMBER;
        }
        final long excess = requests.size() - requests.reserveUsed() - state.capacity.unreserved(Resource.REQUESTS);
        if (excess < 0) {
            return Verdict.REMEMBER;
        }
        final Capacity limits = state.capacity.limits();
        final boolean isProtective = isProtective(command);
        if (isProtective && excess < limits.requests() / HEADROOM_DIVISOR) {
            return Verdict.REMEMBER;
        }
        if (isEssential(command)) {
            return requests.size() < EngineLimits.MAX_STORED_REQUESTS ? Verdict.REMEMBER : Verdict.REFUSE;
        }
        final long firm = firmOf(command);
        if (firm != 0
                && requests.reserveUsed() < limits.reserve(Resource.REQUESTS)
                && requests.reserveUsedBy(firm) < limits.share(Resource.REQUESTS)) {
            return Verdict.REMEMBER_IN_RESERVE;
        }
        // Numbered commands must not depend on room in the store, and a second epoch does no harm.
        return isProtective || command.templateId() == OpenSenderDecoder.TEMPLATE_ID
                ? Verdict.EXECUTE_ONLY
                : Verdict.REFUSE;
    }

    /** The id of the master of the command's account; 0 if the account is unknown. */
    long firmOf(final Command command) {
        final Account account = state.accounts.get(command.account());
        return account == null ? 0 : account.master.id;
    }

    /**
     * Whether the command is a withdrawal, or a signed command of an operator or a service. Signature verification is
     * slow, which bounds the number of such requests that can be stored at any one time.
     */
    private static boolean isEssential(final Command command) {
        return command.role() == Role.GATEWAY
                ? command.templateId() == RequestWithdrawalDecoder.TEMPLATE_ID
                : CommandProof.isNeeded(command.templateId(), command.account());
    }

    /**
     * Whether the command only cancels orders or schedules their cancellation. Executing it twice cannot spend funds.
     */
    private static boolean isProtective(final Command command) {
        return switch (command.templateId()) {
            case CancelOrderDecoder.TEMPLATE_ID,
                    MassCancelDecoder.TEMPLATE_ID,
                    FirmMassCancelDecoder.TEMPLATE_ID,
                    KillSwitchDecoder.TEMPLATE_ID,
                    SetConnectionDecoder.TEMPLATE_ID,
                    SetDeadManTimerDecoder.TEMPLATE_ID,
                    SetFirmDeadManTimerDecoder.TEMPLATE_ID -> true;
            case MassQuoteDecoder.TEMPLATE_ID -> command.tailWord(1) == 0;
            default -> false;
        };
    }
}
