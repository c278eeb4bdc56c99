package io.unidatum.exchange.gateway.orders;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.auth.Access;
import io.unidatum.exchange.gateway.auth.ApiKeyDirectory;
import io.unidatum.exchange.gateway.auth.Caller;
import org.agrona.concurrent.NanoClock;

/** Decides for all protocols who may do what now, and how often. Thread safe. */
public final class Admission {
    private final ApiKeyDirectory keys;
    private final OrderRateLimit rateLimit;
    private final OrderRateLimit testLimit;
    private final RecentRequests recent;

    public Admission(final ApiKeyDirectory keys, final OrderRateLimit rateLimit, final NanoClock clock) {
        this.keys = keys;
        this.rateLimit = rateLimit;
        this.testLimit = rateLimit.separate();
        this.recent = new RecentRequests(clock);
    }

    /** Why commands were not sent. */
    public enum Refusal {
        /** The caller may not trade. */
        NOT_PERMITTED,
        /** There were too many orders within a second. */
        RATE_LIMITED,
        /** Too many commands are under way. */
        OVERLOADED
    }

    /**
     * Makes sure that a caller may do something, with a key that is good now. A cancel does not wait until this gateway
     * knows that: the key may have been switched off or changed since what is known of it.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException 403 if not, 503 while this gateway catches up with the
     *     journal.
     */
    void permit(final Caller caller, final Access access) {
        access.require(caller);
        if ((access == Access.TRADE || access == Access.WITHDRAW) && caller.isSigned() && !keys.isComplete()) {
            throw ApiError.unavailable(
                    "STARTING",
                    "this gateway is still starting and cannot check your API key yet: send it again in a "
                            + "moment; cancels are accepted");
        }
    }

    /**
     * Makes sure that a caller may do something, and counts it.
     *
     * @param orders that it counts as.
     * @throws io.unidatum.exchange.gateway.api.ApiException as {@link #permit} does, and 429 if there are too many.
     */
    void admit(final Caller caller, final Access access, final int orders) {
        permit(caller, access);
        rateLimit.admit(caller.account(), orders);
    }

    /**
     * Admits a command. The retry of an admitted one may exceed the rate limit: the cluster will not execute it again.
     *
     * @param fingerprint identifies the request ids of all orders that it counts as.
     */
    void admit(final CommandOrigin origin, final Access access, final int orders, final long fingerprint) {
        permit(origin.caller(), access);
        if (orders == 0) {
            return;
        }
        try {
            rateLimit.admit(origin.account(), origin.isCounted() ? 0 : orders);
            recent.add(fingerprint);
        } catch (final ApiException tooMany) {
            if (!recent.tryRetry(fingerprint)) {
                throw tooMany;
            }
        }
    }

    /** Counts one order if the rate limit has room for it. Throws as {@link #permit} does. */
    boolean tryCount(final Caller caller) {
        permit(caller, Access.TRADE);
        return rateLimit.tryAdmit(caller.account(), 1);
    }

    boolean hasAdmitted(final RequestId requestId) {
        return recent.contains(requestId.fingerprint());
    }

    /** Tests of orders load the cluster too, but must not use up the limit of real ones. */
    void admitTest(final Caller caller) {
        permit(caller, Access.TRADE);
        testLimit.admit(caller.account(), 1);
    }

    /**
     * Judges commands of a session whose key is watched. Allocates nothing.
     *
     * @return null if they may be sent; they are counted then.
     */
    Refusal judge(final Caller caller, final int orders) {
        if (!Access.TRADE.isGivenTo(caller)) {
            return Refusal.NOT_PERMITTED;
        }
        return rateLimit.tryAdmit(caller.account(), orders) ? null : Refusal.RATE_LIMITED;
    }
}
