package io.unidatum.exchange.client.view;

import java.util.concurrent.TimeUnit;

/**
 * An API key of an account. Its secret is not here.
 *
 * @param generation of its secret.
 * @param expireTime from which on it is not accepted, ns since the epoch; 0: never.
 * @param networks that it is accepted from, separated by commas; empty: all.
 */
public record ApiKeyView(
        long apiKeyId,
        long account,
        int generation,
        boolean mayRead,
        boolean mayTrade,
        boolean mayWithdraw,
        boolean enabled,
        long expireTime,
        String networks) {
    /** A key without an end that is accepted from everywhere. */
    public ApiKeyView(
            final long apiKeyId,
            final long account,
            final int generation,
            final boolean mayRead,
            final boolean mayTrade,
            final boolean mayWithdraw,
            final boolean enabled) {
        this(apiKeyId, account, generation, mayRead, mayTrade, mayWithdraw, enabled, 0, "");
    }

    /** Whether it is switched on and has not expired at a time, in ms since the epoch. */
    public boolean isValidAt(final long timeMs) {
        return enabled && (expireTime == 0 || timeMs < TimeUnit.NANOSECONDS.toMillis(expireTime));
    }
}
