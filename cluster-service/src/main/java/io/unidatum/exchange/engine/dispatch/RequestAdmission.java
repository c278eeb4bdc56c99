package io.unidatum.exchange.engine.dispatch;

import static io.unidatum.exchange.engine.state.accounts.AccountRecords.NO_ACCOUNT;

import io.unidatum.exchange.engine.command.Command;
import io.unidatum.exchange.engine.state.ExchangeState;
import io.unidatum.exchange.engine.state.requests.RequestStore;
import io.unidatum.exchange.protocol.Capacity;
import io.unidatum.exchange.protocol.CommandProof;
import io.unidatum.exchange.protocol.ProtocolLimits;
import io.unidatum.exchange.protocol.Resource;
import io.unidatum.exchange.protocol.ValidUntil;
import io.unidatum.exchange.sbe.common.Role;
import io.unidatum.exchange.sbe.order.CancelOrderDecoder;
import io.unidatum.exchange.sbe.order.RequestWithdrawalDecoder;

/**
 * Decides whether the request store has room for a new request. Part of the store is reserved for low-volume firms and
 * counted separately, so that a flood of requests, even of cancels, cannot lock those firms out.
 *
 * <p>From encoding version 12 on, all requests beyond the first half of the store are counted in this way. Of the room
 * between that half and the reserve, a firm may hold as much as remains free, so a flood leaves room for busy ones.
 *
 * <p>From version 14 on, that room is handed out at a pace. A burst would otherwise take all of it, and every firm
 * would then be refused until the burst's requests expire.
 */
final class RequestAdmission {
    /** Protective commands, such as cancels, are still stored until the store exceeds its limit by a quarter. */
    private static final int HEADROOM_DIVISOR = 4;

    /** Orders of the binary port are remembered for longer while less than a quarter of the store is in use. */
    private static final int SPARE_ROOM_DIVISOR = 4;

    /** Essential commands are stored up to this multiple of the highest limit, which the store's index can hold. */
    private static final int ESSENTIAL_FACTOR = 2;

    /** One slice of time may use at most this part of the free room, so some is always left for the next slice. */
    private static final int PACE_DIVISOR = 128;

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
        if (!state.hasRequestReserve()) {
            return requests.isFull() ? Verdict.REFUSE : Verdict.REMEMBER;
        }
        final long unreserved = state.capacity.unreserved(Resource.REQUESTS);
        final long common =
                state.sharesOutRequestStore() ? state.capacity.limits().requests() / 2 : unreserved;
        final long excess = requests.size() - requests.reserveUsed() - common;
        return excess < 0 ? Verdict.REMEMBER : admitBeyond(command, excess, unreserved - common);
    }

    /**
     * Admits a request once the common part of the store is full.
     *
     * @param sharedOut the room between the common part and the reserve.
     */
    private Verdict admitBeyond(final Command command, final long excess, final long sharedOut) {
        final RequestStore requests = state.requests;
        final Capacity limits = state.capacity.limits();
        final boolean isProtective = command.reducesRisk();
        if (isProtective && excess < limits.requests() / HEADROOM_DIVISOR) {
            return Verdict.REMEMBER;
        }
        if (isEssential(command)) {
            final long maxStored = ESSENTIAL_FACTOR * state.capacity.maximum().requests();
            return requests.size() < maxStored ? Verdict.REMEMBER : Verdict.REFUSE;
        }
        final long firm = firmOf(command);
        final long free = sharedOut - requests.reserveUsed();
        final long held = requests.reserveUsedBy(firm);
        final boolean fitsShared = state.pacesRequests() ? isWithinPace(command, held, free, sharedOut) : held < free;
        final boolean fitsReserve =
                held < limits.share(Resource.REQUESTS) && free + limits.reserve(Resource.REQUESTS) > 0;
        if (firm != 0 && (fitsShared || fitsReserve)) {
            return Verdict.REMEMBER_IN_RESERVE;
        }
        // Executing such a command twice cannot spend funds.
        return isProtective ? Verdict.EXECUTE_ONLY : Verdict.REFUSE;
    }

    /**
     * Whether the present slice of time has room for a firm's request. The more a firm holds, the earlier it must stop,
     * so the rest of each slice goes to the firms that hold less. A firm that holds half of the room gets no more.
     */
    private boolean isWithinPace(final Command command, final long held, final long free, final long sharedOut) {
        final long room = Math.max(0, free) * (sharedOut - 2 * held) / sharedOut;
        return (long) state.requests.chargedInSlice(command.now()) * PACE_DIVISOR < room;
    }

    /**
     * Returns the cluster time until which to remember a request. It may be in the past for a late command with a plain
     * validUntil, which is then not stored.
     */
    long rememberUntil(final Command command) {
        final long validUntil = command.validUntil();
        if (!state.hasDeadlines()) {
            return validUntil;
        }
        if (ValidUntil.isWindow(validUntil)) {
            return Math.max(ValidUntil.deadlineNs(validUntil), command.now()) + ProtocolLimits.RETRY_PERIOD_NS;
        }
        if (command.role() != Role.GATEWAY) {
            return validUntil;
        }
        // A longer memory for frequent commands must not take room from clients that have chosen a short validUntil.
        final boolean hasRoom = state.requests.size() < state.capacity.limits().requests() / SPARE_ROOM_DIVISOR;
        if (command.isCancel()) {
            // A late copy would be executed again, and could hit orders that were placed since the first one.
            final boolean isKept = command.templateId() != CancelOrderDecoder.TEMPLATE_ID
                    || hasRoom && command.order().orderId() == 0;
            return isKept && validUntil > 0 ? validUntil + ProtocolLimits.RETRY_PERIOD_NS : validUntil;
        }
        // A client may retry until validUntil, and give the retry as long a life again.
        final boolean coversRetry = hasRoom && validUntil > command.now() && !command.reducesRisk();
        return coversRetry ? validUntil + (validUntil - command.now()) : validUntil;
    }

    /** The id of the master of the command's account; 0 if the account is unknown. */
    long firmOf(final Command command) {
        final int account = state.accounts.of(command);
        return account == NO_ACCOUNT ? 0 : state.accounts.id(state.accounts.master(account));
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
}
