package io.unidatum.exchange.gateway.core.auth;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import java.util.function.Predicate;

/** The kind of access that a request needs, which determines the required permission. */
public enum Access {
    /** Reads public data. */
    PUBLIC("", caller -> true),
    /** Reads an account. */
    READ("read", Caller::mayRead),
    /** Reduces risk, as a cancel does, which is accepted even while the gateway is starting. */
    CANCEL("trade", Caller::mayTrade),
    /** Places or changes orders. */
    TRADE("trade", Caller::mayTrade),
    /** Withdraws funds. */
    WITHDRAW("withdraw", Caller::mayWithdraw),
    /** Cancels a withdrawal, which reduces risk as {@link #CANCEL} does. */
    CANCEL_WITHDRAWAL("withdraw", Caller::mayWithdraw);

    private final String permission;
    private final Predicate<Caller> isGiven;

    Access(final String permission, final Predicate<Caller> isGiven) {
        this.permission = permission;
        this.isGiven = isGiven;
    }

    /** Whether the caller has this access. The caller may be null for {@link #PUBLIC}. */
    public boolean isGrantedTo(final Caller caller) {
        return isGiven.test(caller);
    }

    /**
     * Checks that the caller has this access.
     *
     * @throws ApiException NOT_PERMITTED if not.
     */
    public Caller require(final Caller caller) {
        if (!isGrantedTo(caller)) {
            throw refusal();
        }
        return caller;
    }

    /** Returns the error for a caller who lacks this access. */
    public ApiException refusal() {
        return ApiError.forbidden("NOT_PERMITTED", "this API key cannot " + permission + ": use one that can");
    }
}
