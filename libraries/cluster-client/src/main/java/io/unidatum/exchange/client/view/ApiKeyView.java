package io.unidatum.exchange.client.view;

import java.util.concurrent.TimeUnit;

/**
 * An account's API key, without its secret.
 *
 * @param generation the version of the secret.
 * @param expireTime the expiry time in ns since the epoch; 0 if the key never expires.
 * @param networks the allowed source networks, comma-separated; empty allows all.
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
    /** Replaces an empty allowlist with the shared empty string, since the decoder allocates a new one each time. */
    public ApiKeyView {
        networks = networks.isEmpty() ? "" : networks;
    }

    /** Creates a key with no expiry time or network restriction. */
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

    /** Whether the key is enabled and unexpired at the given time, in ms since the epoch. */
    public boolean isValidAt(final long timeMs) {
        return enabled && (expireTime == 0 || timeMs < TimeUnit.NANOSECONDS.toMillis(expireTime));
    }
}
