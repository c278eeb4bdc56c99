package io.unidatum.exchange.gateway.core.auth;

import io.unidatum.exchange.client.view.ApiKeyView;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.function.LongSupplier;

/**
 * Authenticates requests. The signature is the HMAC-SHA256, under the API key's secret, of
 * {@code timestamp \n METHOD \n path-with-query \n body}. An Idempotency-Key, if present, precedes the body on a line
 * of its own, so that it cannot be added, changed or removed in a captured request. Thread safe.
 */
public final class Authenticator {
    /** Maximum difference between a request's timestamp and the local clock, in either direction. */
    public static final long WINDOW_MS = 10_000;

    private static final int MAX_DIGITS = 20;
    private static final byte[] NOTHING = {};

    private final KeyCheck keys;
    private final TestAccounts testAccounts;
    private final LongSupplier clockMs;
    private final SessionTokens sessions;
    private boolean isBehindProxy;

    /** Creates an authenticator. {@code clockMs} returns milliseconds since the epoch. */
    public Authenticator(final KeyCheck keys, final TestAccounts testAccounts, final LongSupplier clockMs) {
        this.keys = keys;
        this.testAccounts = testAccounts;
        this.clockMs = clockMs;
        this.sessions = new SessionTokens(keys);
    }

    /** Sets whether a trusted proxy forwards client addresses. Must be called before the first request. */
    public Authenticator behindProxy(final boolean value) {
        isBehindProxy = value;
        return this;
    }

    /** Whether a trusted proxy forwards client addresses. */
    public boolean isBehindProxy() {
        return isBehindProxy;
    }

    public KeyCheck keys() {
        return keys;
    }

    public TestAccounts testAccounts() {
        return testAccounts;
    }

    /** Returns the verifier of browser sessions. */
    public SessionTokens sessions() {
        return sessions;
    }

    /** Whether test accounts can be used without credentials. */
    public boolean isDevelopmentMode() {
        return testAccounts.enabled();
    }

    /**
     * Verifies the credentials and returns the caller.
     *
     * @param idempotencyKey null if there is none.
     * @param body the raw request body; empty if there is none.
     * @throws ApiException 401 if the credentials are missing or invalid, 403 if they are not allowed for this address
     *     or account, 503 if the keys are still loading.
     */
    public Caller authenticate(
            final Credentials credentials,
            final String method,
            final String path,
            final String idempotencyKey,
            final byte[] body) {
        if (!credentials.hasSignature()) {
            return credentials.session() == null
                    ? testAccounts.caller(credentials.testAccount())
                    : sessions.caller(credentials.session(), credentials.testAccount());
        }
        if (credentials.apiKey() == null || credentials.timestamp() == null || credentials.signature() == null) {
            throw refused("MISSING_CREDENTIALS", "a signed request needs X-API-Key, X-Timestamp and X-Signature");
        }
        final long timestampMs = number(credentials.timestamp(), "X-Timestamp");
        final long ageMs = clockMs.getAsLong() - timestampMs;
        if (ageMs > WINDOW_MS || ageMs < -WINDOW_MS) {
            throw refused(
                    "STALE_TIMESTAMP",
                    "X-Timestamp is more than 10 s from the exchange's clock: send milliseconds since 1970 and set your"
                            + " clock; the exchange's is at " + clockMs.getAsLong());
        }
        final ApiKeyView key = keys.find(number(credentials.apiKey(), "X-API-Key"));
        if (key == null) {
            throw refusedKey("INVALID_API_KEY", "this API key does not exist or is disabled");
        }
        final byte[] signature = ApiSecrets.parseSignature(credentials.signature());
        final byte[] head = ascii(credentials.timestamp() + "\n" + method + "\n" + path + "\n");
        final byte[] id = idempotencyKey == null ? NOTHING : ascii(idempotencyKey + "\n");
        if (signature == null
                || !keys.isSigned(key, secret -> MessageDigest.isEqual(Hmac.of(secret, head, id, body), signature))) {
            throw refusedKey(
                    "INVALID_SIGNATURE",
                    "X-Signature is not the HMAC-SHA256 of timestamp, method, path and body under this key's secret:"
                            + " see /docs/rest-api#authentication");
        }
        if (!keys.isAllowedFrom(key, credentials.address())) {
            throw ApiError.forbidden(
                    "ADDRESS_NOT_ALLOWED",
                    "this API key cannot be used from " + credentials.address()
                            + ", only from the addresses that it allows");
        }
        return Caller.ofKey(key, signature);
    }

    /**
     * Returns the browser session by which {@link #authenticate} accepts these credentials; null if they are those of
     * an API key or a test account.
     *
     * @throws ApiException 401 if the session has ended.
     */
    public SessionTokens.Session sessionOf(final Credentials credentials) {
        return credentials.hasSignature() || credentials.session() == null
                ? null
                : sessions.require(credentials.session());
    }

    /**
     * Returns false if the caller's key has expired or been revoked, rotated or otherwise changed since authentication.
     */
    public boolean isUnchanged(final Caller caller) {
        return keys.isUnchanged(caller);
    }

    private static long number(final String text, final String header) {
        if (!Digits.areOnly(text, MAX_DIGITS)) {
            throw refused("INVALID_CREDENTIALS", header + " is not a number");
        }
        try {
            return Long.parseUnsignedLong(text);
        } catch (final NumberFormatException ex) {
            throw refused("INVALID_CREDENTIALS", header + " is out of range");
        }
    }

    private static byte[] ascii(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Returns 503 instead of 401 while the keys are loading, because the key may have been created, enabled or rotated
     * in the meantime.
     */
    private ApiException refusedKey(final String code, final String message) {
        return keys.isComplete()
                ? refused(code, message)
                : ApiError.unavailable(
                        "STARTING",
                        "the gateway is still starting and does not know all API keys yet: try again in a moment");
    }

    private static ApiException refused(final String code, final String message) {
        return ApiError.unauthenticated(code, message);
    }
}
