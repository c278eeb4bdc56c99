package io.unidatum.exchange.gateway.auth;

import io.unidatum.exchange.gateway.api.ApiException;
import java.util.function.Predicate;

/** What a request does, and so what its caller must be permitted. */
public enum Access {
    /** Reads what everybody may know. */
    PUBLIC("", caller -> true),
    /** Reads an account. */
    READ("read", Caller::mayRead),
    /** Cancels orders, which is accepted even while the gateway is starting. */
    CANCEL("trade", Caller::mayTrade),
    /** Places or changes orders. */
    TRADE("trade", Caller::mayTrade),
    /** Takes funds out. */
    WITHDRAW("withdraw", Caller::mayWithdraw);

    private final String permission;
    private final Predicate<Caller> isGiven;

    Access(final String permission, final Predicate<Caller> isGiven) {
        this.permission = permission;
        this.isGiven = isGiven;
    }

    /** Whether a caller is permitted this; it may be null if everybody is. */
    public boolean isGivenTo(final Caller caller) {
        return isGiven.test(caller);
    }

    /**
     * Makes sure that a caller is permitted this.
     *
     * @throws io.unidatum.exchange.gateway.api.ApiException 403 if not.
     */
    public Caller require(final Caller caller) {
        if (!isGivenTo(caller)) {
            throw new ApiException(403, "NOT_PERMITTED", "this API key cannot " + permission + ": use one that can");
        }
        return caller;
    }
}
