package io.unidatum.exchange.gateway.protocol.json;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.auth.Credentials;
import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Authenticates REST and WebSocket requests. The signature is the HMAC-SHA256, under the API key's secret, of
 * {@code timestamp \n METHOD \n path-with-query \n body}. An Idempotency-Key, if present, precedes the body on a line
 * of its own, so that it cannot be added, changed or removed in a captured request. Thread safe.
 */
public final class RequestSignatures {
    /** Maximum difference between a request's timestamp and the local clock, in either direction. */
    public static final long WINDOW_MS = 10_000;

    private static final int MAX_DIGITS = 20;
    private static final byte[] NOTHING = {};

    private RequestSignatures() {}

    /**
     * Verifies the credentials and returns the caller.
     *
     * @param idempotencyKey null if there is none.
     * @param body the raw request body; empty if there is none.
     * @throws ApiException 401 if the credentials are missing or invalid, 403 if they are not allowed for this address
     *     or account, 503 if the keys are still loading.
     */
    public static Caller authenticate(
            final Authenticator authenticator,
            final Credentials credentials,
            final String method,
            final String path,
            final String idempotencyKey,
            final byte[] body) {
        if (!credentials.hasSignature()) {
            return authenticator.unsignedCaller(credentials);
        }
        if (credentials.apiKey() == null || credentials.timestamp() == null || credentials.signature() == null) {
            throw refused("MISSING_CREDENTIALS", "a signed request needs X-API-Key, X-Timestamp and X-Signature");
        }
        final long timestampMs = number(credentials.timestamp(), "X-Timestamp");
        final long ageMs = authenticator.nowMs() - timestampMs;
        if (ageMs > WINDOW_MS || ageMs < -WINDOW_MS) {
            throw refused(
                    "STALE_TIMESTAMP",
                    "X-Timestamp is more than 10 s from the exchange's clock: send milliseconds since 1970 and set your"
                            + " clock; the exchange's is at " + authenticator.nowMs());
        }
        final long apiKeyId = number(credentials.apiKey(), "X-API-Key");
        final byte[] signature = ApiSecrets.parseSignature(credentials.signature());
        final byte[] head = ascii(credentials.timestamp() + "\n" + method + "\n" + path + "\n");
        final byte[] id = idempotencyKey == null ? NOTHING : ascii(idempotencyKey + "\n");
        final Caller caller = authenticator.signedCaller(
                apiKeyId,
                credentials.address(),
                signature,
                secret -> MessageDigest.isEqual(Hmac.of(secret, head, id, body), signature));
        if (caller == null) {
            throw authenticator.refusedKey(
                    "INVALID_SIGNATURE",
                    "X-Signature is not the HMAC-SHA256 of timestamp, method, path and body under this key's secret:"
                            + " see /docs/rest-api#authentication");
        }
        return caller;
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

    private static ApiException refused(final String code, final String message) {
        return ApiError.unauthenticated(code, message);
    }
}
