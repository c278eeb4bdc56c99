package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.auth.Caller;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/** Enforces permissions and order rate limits for all protocols, and refuses orders under overload. Thread safe. */
public final class OrderAdmission {
    /** The text speaks only of this attempt, because another gateway may have sent an earlier one. */
    public static final ApiException OVERLOAD = ApiError.unavailable(
            "OVERLOADED",
            "the exchange is overloaded and this attempt was not sent: send it again later, with the same "
                    + "Idempotency-Key if an earlier attempt is in doubt; cancels are accepted");

    private final ApiKeyDirectory keys;
    private final OrderRateLimit rateLimit;
    private final OrderRateLimit testLimit;
    private final CommandLimits commandLimits;
    private final RecentRequests recent;
    private final OrderBacklog backlog;
    private final OverloadAllowance allowance;
    private final Window window;

    public OrderAdmission(
            final ApiKeyDirectory keys,
            final OrderRateLimit rateLimit,
            final OrderBacklog backlog,
            final Window window,
            final NanoClock clock) {
        this.keys = keys;
        this.rateLimit = rateLimit;
        this.testLimit = rateLimit.separate();
        this.commandLimits = new CommandLimits(keys::firmOf, clock);
        this.recent = new RecentRequests(clock);
        this.backlog = backlog;
        this.allowance = new OverloadAllowance(backlog.limit() / 4, keys::firmOf, clock);
        this.window = window;
    }

    /** The room for commands in flight to the cluster. */
    public interface Window {
        /** Whether the remaining room must be kept for cancels and for other firms. */
        boolean refuses(long account, int orders);
    }

    /** The reasons for refusing to send commands. */
    public enum Refusal {
        /** The caller may not trade. */
        NOT_PERMITTED,
        /** The order rate limit is exceeded. */
        RATE_LIMITED,
        /** Too many commands are in flight. */
        OVERLOADED
    }

    /**
     * Checks the caller's permission. Orders and withdrawals also need an up-to-date key directory, because the key may
     * have been revoked; cancels do not.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException NOT_PERMITTED if the permission is missing, or STARTING
     *     while this gateway catches up with the journal.
     */
    public void permit(final Caller caller, final Access access) {
        access.require(caller);
        if ((access == Access.TRADE || access == Access.WITHDRAW) && caller.isSigned() && !keys.isComplete()) {
            throw ApiError.unavailable(
                    "STARTING",
                    "this gateway is still starting and cannot check your API key yet: send it again in a "
                            + "moment; cancels are accepted");
        }
    }

    /**
     * Checks the caller's permission and charges the rate limit.
     *
     * @param orders the number of orders to charge.
     * @throws io.unidatum.exchange.gateway.api.ApiException as {@link #permit} does, or RATE_LIMITED if the limit is
     *     exceeded.
     */
    void admit(final Caller caller, final Access access, final int orders) {
        permit(caller, access);
        rateLimit.admit(caller.account(), orders);
    }

    /**
     * Admits a command. The retry of an admitted one may exceed the rate limit: the cluster will not execute it again.
     * It is also exempt from overload, which would hide the outcome of the first attempt.
     *
     * @param fingerprint identifies the request ids of the command's orders.
     */
    void admit(final CommandOrigin origin, final Access access, final int orders, final long fingerprint) {
        permit(origin.caller(), access);
        if (orders == 0) {
            return;
        }
        if (access == Access.TRADE && isExcess(origin, orders, fingerprint)) {
            throw OVERLOAD;
        }
        if (access == Access.TRADE && !origin.isFromSession() && !origin.isCounted()) {
            chargeAllowance(origin.account());
        }
        try {
            rateLimit.admit(origin.account(), origin.isCounted() ? 0 : orders);
            if (access == Access.WITHDRAW && !commandLimits.tryAdmitWithdrawal(origin.account())) {
                throw ApiError.rateLimited("too many withdrawals a second: slow down", 1);
            }
            recent.add(fingerprint);
        } catch (final ApiException tooMany) {
            if (!recent.tryRetry(fingerprint)) {
                throw tooMany;
            }
        }
    }

    /** Whether an order must be refused with {@link #OVERLOAD}. */
    public boolean isExcess(final CommandOrigin origin) {
        return isExcess(origin, 1, origin.requestId().fingerprint());
    }

    private boolean isExcess(final CommandOrigin origin, final int orders, final long fingerprint) {
        // A counted order was admitted earlier, and may be the second half of a replacement.
        if (origin.isCounted() || origin.isReplayOnly()) {
            return false;
        }
        final boolean isFull = origin.isFromSession()
                ? window.refuses(origin.account(), orders)
                : isOverloaded(origin.account(), orders);
        return isFull && !recent.contains(fingerprint);
    }

    private boolean isOverloaded(final long account, final int orders) {
        return (backlog.refuses() && !allowance.hasRoom(account)) || window.refuses(account, orders);
    }

    private void chargeAllowance(final long account) {
        if (backlog.isFull()) {
            allowance.charge(account);
        }
    }

    /**
     * Charges one order to the rate limit, or returns false if the limit is exhausted or the exchange is overloaded.
     * Throws as {@link #permit} does.
     */
    boolean tryCount(final Caller caller) {
        permit(caller, Access.TRADE);
        if (isOverloaded(caller.account(), 1)) {
            return false;
        }
        chargeAllowance(caller.account());
        return rateLimit.tryAdmit(caller.account(), 1);
    }

    boolean hasAdmitted(final RequestId requestId) {
        return recent.contains(requestId.fingerprint());
    }

    /** Charges a test order to a separate limit: tests load the cluster too, but must not displace real orders. */
    void admitTest(final Caller caller) {
        permit(caller, Access.TRADE);
        if (isOverloaded(caller.account(), 1)) {
            throw OVERLOAD;
        }
        chargeAllowance(caller.account());
        testLimit.admit(caller.account(), 1);
    }

    /**
     * Admits commands of a session that monitors its own key for changes. Does not allocate.
     *
     * @return null if they were admitted and charged to the rate limit, otherwise the reason.
     */
    Refusal tryAdmit(final Caller caller, final int orders) {
        if (!Access.TRADE.isGrantedTo(caller)) {
            return Refusal.NOT_PERMITTED;
        }
        return rateLimit.tryAdmit(caller.account(), orders) ? null : Refusal.RATE_LIMITED;
    }

    /** Charges an encoded command to the limit that its kind may have, or returns false if that is used up. */
    boolean tryAdmitKind(final long account, final DirectBuffer command, final int offset) {
        return commandLimits.tryAdmit(account, command, offset);
    }
}
