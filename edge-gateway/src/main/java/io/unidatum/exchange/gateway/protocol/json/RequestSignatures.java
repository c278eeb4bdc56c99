package io.unidatum.exchange.gateway.protocol.json;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.auth.Credentials;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.runtime.Hmac;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.function.BooleanSupplier;

/**
 * Authenticates REST and WebSocket requests. The signature is the HMAC-SHA256, under the API key's secret, of
 * {@code timestamp \n METHOD \n path-with-query \n body}. An Idempotency-Key, if present, precedes the body on a line
 * of its own, so that it cannot be added, changed or removed in a captured request. Thread safe.
 */
public final class RequestSignatures {
    private static final String TIMESTAMP = "X-Timestamp";
    private static final int MAX_DIGITS = 20;
    private static final byte[] NOTHING = {};

    private RequestSignatures() {}

    /** Verifies the credentials of a request that must be on time, and returns the caller. */
    public static Caller authenticate(
            final Authenticator authenticator,
            final Credentials credentials,
            final String method,
            final String path,
            final String idempotencyKey,
            final byte[] body) {
        return authenticate(authenticator, credentials, method, path, idempotencyKey, body, () -> false);
    }

    /**
     * Verifies the credentials and returns the caller.
     *
     * @param idempotencyKey null if there is none.
     * @param body the raw request body; empty if there is none.
     * @param mayBeLate whether a stale request is accepted, for up to {@link Authenticator#LATE_CANCEL_MS}.
     * @throws ApiException 401 if the credentials are missing or invalid, 403 if they are not allowed for this address
     *     or account, 503 if the keys are still loading.
     */
    public static Caller authenticate(
            final Authenticator authenticator,
            final Credentials credentials,
            final String method,
            final String path,
            final String idempotencyKey,
            final byte[] body,
            final BooleanSupplier mayBeLate) {
        if (!credentials.hasSignature()) {
            return authenticator.unsignedCaller(credentials);
        }
        if (credentials.apiKey() == null || credentials.timestamp() == null || credentials.signature() == null) {
            throw refused("MISSING_CREDENTIALS", "a signed request needs X-API-Key, X-Timestamp and X-Signature");
        }
        final RequestTime time = timeOf(credentials);
        final long nowMs = authenticator.nowMs();
        if (time.isLate(nowMs)
                && (time.epochMs() < nowMs - Authenticator.LATE_CANCEL_MS || !mayBeLate.getAsBoolean())) {
            throw ClientTime.stale(TIMESTAMP, nowMs);
        }
        ClientTime.checkNotAhead(time, TIMESTAMP, nowMs);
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

    /** Returns the time of signed credentials. */
    public static RequestTime timeOf(final Credentials credentials) {
        return ClientTime.of(number(credentials.timestamp(), TIMESTAMP));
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
