package io.unidatum.exchange.gateway.core.auth;

import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Issues and verifies browser session tokens of the form {@code KEY.CHECK.TOKEN}. KEY is the id of an API key in the
 * cluster, CHECK is an HMAC proving that a gateway issued the session, and TOKEN identifies the user to the accounts
 * service. Thread safe.
 */
public final class SessionTokens {
    private static final Pattern FORMAT = Pattern.compile("(\\d{1,19})\\.([0-9a-f]{64})\\.([A-Za-z0-9_-]{1,64})");
    private static final byte[] PURPOSE = "session".getBytes(StandardCharsets.US_ASCII);
    private static final int SIGNATURE_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final KeyCheck keys;

    public SessionTokens(final KeyCheck keys) {
        this.keys = keys;
    }

    /** A verified session. */
    public record Session(ApiKeyView key, String token) {}

    /** Returns a key's current 32-byte secret. */
    public byte[] secretOf(final long apiKeyId, final int generation) {
        return keys.secretOf(apiKeyId, generation);
    }

    /** Builds the token that a client presents for a session. */
    public String text(final long apiKeyId, final int generation, final String token) {
        return apiKeyId + "." + check(keys.secretOf(apiKeyId, generation)) + "." + token;
    }

    /**
     * Verifies a session token.
     *
     * @return null if the token is invalid or the session has ended.
     * @throws io.unidatum.exchange.gateway.api.ApiException STARTING if the keys are still loading.
     */
    public Session find(final String text) {
        final Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        final ApiKeyView key;
        try {
            key = keys.find(Long.parseLong(parts.group(1)));
        } catch (final NumberFormatException ex) {
            return null;
        }
        final byte[] given = parts.group(2).getBytes(StandardCharsets.US_ASCII);
        if (key != null
                && keys.isSigned(
                        key,
                        secret -> MessageDigest.isEqual(check(secret).getBytes(StandardCharsets.US_ASCII), given))) {
            return new Session(key, parts.group(3));
        }
        // Keys of ended sessions are reused, so a stale directory can fail to verify a valid token.
        if (!keys.isComplete()) {
            throw ApiError.unavailable(
                    "STARTING", "the gateway is still starting and does not know all sessions: try again");
        }
        return null;
    }

    Session require(final String text) {
        final Session session = find(text);
        if (session == null) {
            throw ApiError.unauthenticated("SESSION_ENDED", "your session has ended: log in again");
        }
        return session;
    }

    /** Returns the session's caller, after checking that it is the account that the page expects. */
    Caller caller(final String text, final String account) {
        final Session session = require(text);
        if (!Long.toString(session.key().account()).equals(account)) {
            throw ApiError.forbidden(
                    "OTHER_SESSION", "another user has logged in with this browser: nothing was done, reload the page");
        }
        // Request ids derive from the signature. A random one makes each request distinct.
        final byte[] signature = new byte[SIGNATURE_BYTES];
        random.nextBytes(signature);
        return Caller.ofKey(session.key(), signature);
    }

    private static String check(final byte[] secret) {
        return HexFormat.of().formatHex(Hmac.of(secret, PURPOSE));
    }
}
