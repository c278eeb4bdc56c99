package io.unidatum.exchange.gateway.auth;

import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sessions of people who logged in: {@code KEY.CHECK.TOKEN}. The key is one of the cluster's state, the check shows
 * that a gateway gave the session out, and the token tells the process that serves people who it is. Thread safe.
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

    /** A session that was checked. */
    public record Session(ApiKeyView key, String token) {}

    /** The secret, 32 bytes, by which a key's owner signs. */
    public byte[] secretOf(final long apiKeyId, final int generation) {
        return keys.secretOf(apiKeyId, generation);
    }

    /** The text that a client shows for a session. */
    public String text(final long apiKeyId, final int generation, final String token) {
        return apiKeyId + "." + check(keys.secretOf(apiKeyId, generation)) + "." + token;
    }

    /**
     * Checks a session.
     *
     * @return null if there is no such session any more.
     * @throws io.unidatum.exchange.gateway.api.ApiException if that is not known yet.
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
        // An ended session's key is used again for a new one.
        if (!keys.isComplete()) {
            throw ApiError.unavailable(
                    "STARTING", "the gateway is still starting and does not know all sessions: try again");
        }
        return null;
    }

    Session require(final String text) {
        final Session session = find(text);
        if (session == null) {
            throw new ApiException(401, "SESSION_ENDED", "your session has ended: log in again");
        }
        return session;
    }

    /** Whom a session acts for, if it is for the account that the page thinks it is. */
    Caller caller(final String text, final String account) {
        final Session session = require(text);
        if (!Long.toString(session.key().account()).equals(account)) {
            throw new ApiException(
                    403,
                    "OTHER_SESSION",
                    "somebody else has logged in with this browser: nothing was done, reload the page");
        }
        // Stands for a signature, by which a request is known again: each is one of its own.
        final byte[] signature = new byte[SIGNATURE_BYTES];
        random.nextBytes(signature);
        return Caller.ofKey(session.key(), signature);
    }

    private static String check(final byte[] secret) {
        return HexFormat.of().formatHex(Hmac.of(secret, PURPOSE));
    }
}
