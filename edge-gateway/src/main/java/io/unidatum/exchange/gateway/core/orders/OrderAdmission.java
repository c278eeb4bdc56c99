package io.unidatum.exchange.gateway.core.orders;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.core.auth.Access;
import io.unidatum.exchange.gateway.core.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.orders.CommandOrigin.Source;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/** Decides for all protocols whether a caller may send a command now, and charges it to the limits. Thread safe. */
public final class OrderAdmission {
    /** The fingerprint of orders that no retry can refer to. */
    static final long NO_FINGERPRINT = 0;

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

    /**
     * Admits a command or a batch. The retry of an admitted one may exceed the rate limit, because the cluster will not
     * execute it again. It is also exempt from overload, which would hide the outcome of the first attempt.
     *
     * @param orders the number of orders or withdrawals to charge.
     * @param fingerprint identifies the request ids of these orders.
     * @param command holds the first command at the offset, or is null if orders are charged in advance.
     */
    AdmissionResult admit(
            final Caller caller,
            final Access access,
            final Source source,
            final int orders,
            final long fingerprint,
            final DirectBuffer command,
            final int offset) {
        final long account = caller.account();
        if (!access.isGrantedTo(caller)) {
            return AdmissionResult.NOT_PERMITTED;
        }
        // The key may have been revoked, which must not keep its owner from cancelling.
        final boolean addsRisk = access == Access.TRADE || access == Access.WITHDRAW;
        if (addsRisk && source != Source.BINARY && caller.isSigned() && !keys.isComplete()) {
            return AdmissionResult.STARTING;
        }
        if (orders == 0) {
            return command == null || commandLimits.tryAdmit(account, command, offset)
                    ? AdmissionResult.ADMITTED
                    : AdmissionResult.KIND_RATE_LIMITED;
        }
        if (access == Access.TRADE && isExcess(account, source, orders, fingerprint)) {
            return AdmissionResult.OVERLOADED;
        }
        if (access == Access.TRADE && hasBacklog(source) && backlog.isFull()) {
            allowance.charge(account);
        }

        final AdmissionResult rate = chargeRate(account, access, source, orders);
        if (fingerprint == NO_FINGERPRINT) {
            return rate;
        }
        if (rate == AdmissionResult.ADMITTED) {
            recent.add(fingerprint);
            return rate;
        }
        return recent.tryRetry(fingerprint) ? AdmissionResult.ADMITTED : rate;
    }

    boolean hasAdmitted(final GatewayRequestId requestId) {
        return recent.contains(requestId.fingerprint());
    }

    /** Throws the error for any result but ADMITTED. */
    void require(final AdmissionResult result, final Access access) {
        if (result != AdmissionResult.ADMITTED) {
            throw errorOf(result, access);
        }
    }

    ApiException errorOf(final AdmissionResult refusal, final Access access) {
        return switch (refusal) {
            case NOT_PERMITTED -> access.refusal();
            case STARTING ->
                ApiError.unavailable(
                        "STARTING",
                        "this gateway is still starting and cannot check your API key yet: send it again in a "
                                + "moment; cancels are accepted");
            case OVERLOADED -> OVERLOAD;
            case BATCH_TOO_LARGE ->
                tooMany("at most " + rateLimit.accountLimit() + " orders a second: make the batch smaller");
            case FIRM_RATE_LIMITED ->
                tooMany("your account may send " + rateLimit.accountQuota(0).limit() + " orders a second: slow down");
            case GATEWAY_RATE_LIMITED ->
                tooMany("the exchange accepts " + rateLimit.gatewayQuota().limit()
                        + " orders a second here: send it again in a moment");
            case WITHDRAWALS_RATE_LIMITED -> tooMany("too many withdrawals a second: slow down");
            case KIND_RATE_LIMITED -> tooMany("too many requests of this kind a second: slow down");
            case WINDOW_FULL ->
                ApiError.unavailable(
                        "OVERLOADED", "too many requests are in flight and this one was not sent: send it again");
            case ADMITTED -> throw new IllegalArgumentException("not a refusal");
        };
    }

    /** Every limit refills within a second. */
    private static ApiException tooMany(final String message) {
        return ApiError.rateLimited(message, 1);
    }

    private boolean isExcess(final long account, final Source source, final int orders, final long fingerprint) {
        final boolean isFull = hasBacklog(source) && backlog.refuses() && !allowance.hasRoom(account)
                || (hasBacklog(source) || source == Source.SESSION) && window.refuses(account, orders);
        return isFull && !recent.contains(fingerprint);
    }

    private static boolean hasBacklog(final Source source) {
        return source == Source.HTTP || source == Source.TEST;
    }

    private AdmissionResult chargeRate(final long account, final Access access, final Source source, final int orders) {
        final AdmissionResult rate = source == Source.COUNTED
                ? AdmissionResult.ADMITTED
                : (source == Source.TEST ? testLimit : rateLimit).tryAdmit(account, orders);
        return rate == AdmissionResult.ADMITTED
                        && access == Access.WITHDRAW
                        && !commandLimits.tryAdmitWithdrawal(account)
                ? AdmissionResult.WITHDRAWALS_RATE_LIMITED
                : rate;
    }
}
