package io.unidatum.exchange.gateway.protocol.spotapi;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.core.auth.TestAccounts;
import io.unidatum.exchange.runtime.Hmac;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/**
 * Authenticates spot API requests. The API keys are those of the native API, but the HMAC key is the secret's hex text.
 * Thread safe.
 */
public final class Signatures {
    private static final long DEFAULT_WINDOW_MS = 5_000;
    private static final long AHEAD_MS = 1_000;

    /**
     * The cap on recvWindow. It is shorter than the cluster's deduplication window, so that a replayed request is
     * always recognised.
     */
    private static final long MAX_WINDOW_MS = 20_000;

    private final KeyCheck keys;
    private final TestAccounts testAccounts;

    public Signatures(final Authenticator authenticator) {
        this.keys = authenticator.keys();
        this.testAccounts = authenticator.testAccounts();
    }

    /** The authenticated caller and the request's timestamp, in ms since the epoch. */
    public record Signed(Caller caller, long timeMs) {}

    /**
     * Authenticates a request, consuming signature, timestamp and recvWindow.
     *
     * @param apiKey id of the key, null if none was given.
     * @param texts candidates for the signed text, since clients differ in their encoding.
     * @param address the client's IP address, for keys with an allowlist.
     * @return the caller; in development mode, a request without credentials acts for the first test account.
     * @throws ApiException 401 or 400 if the credentials are missing or invalid, 503 if the keys are still loading.
     */
    public Signed check(
            final String apiKey, final Parameters parameters, final List<String> texts, final String address) {
        final String signature = parameters.text("signature");
        final String timestamp = parameters.text("timestamp");
        final long windowMs = windowMs(parameters.text("recvWindow"));
        if (apiKey == null && signature == null) {
            return new Signed(testAccounts.caller(null), System.currentTimeMillis());
        }
        if (!Digits.areOnly(apiKey, 20)) {
            throw new ApiException(401, "INVALID_CREDENTIALS", "the API key must be one of this exchange's: a number");
        }
        if (signature == null || timestamp == null) {
            throw ApiError.missing(signature == null ? "signature" : "timestamp");
        }
        final long timeMs = timeMs(timestamp);
        final long nowMs = System.currentTimeMillis();
        if (timeMs >= nowMs + AHEAD_MS || nowMs - timeMs > windowMs) {
            throw ApiError.badRequest(
                    "STALE_TIMESTAMP",
                    "Timestamp for this request is outside of the recvWindow: the exchange's clock is at " + nowMs);
        }
        return new Signed(verified(apiKey, signature, texts, address), timeMs);
    }

    private Caller verified(
            final String apiKey, final String signature, final List<String> texts, final String address) {
        final byte[] given = ApiSecrets.parseSignature(signature);
        final KeyCheck.Signer signer = keys.signer(apiKey, address, given, secret -> isSigned(given, texts, secret));
        if (signer != null) {
            return signer.caller();
        }
        // The directory is stale, so the key may have been created, enabled or rotated in the meantime.
        if (!keys.isComplete()) {
            throw ApiError.unavailable("STARTING", "the gateway does not know all API keys yet: try again in a moment");
        }
        throw keys.isValid(apiKey, address)
                ? new ApiException(
                        400,
                        "INVALID_SIGNATURE",
                        "Signature for this request is not valid: it is the HMAC-SHA256 of the parameters as"
                                + " they are sent, under the secret as text")
                : new ApiException(
                        401,
                        "INVALID_API_KEY",
                        "this API key does not exist, is disabled, or cannot be used from your address");
    }

    private static boolean isSigned(final byte[] given, final List<String> texts, final byte[] bytes) {
        final byte[] secret = ApiSecrets.asText(bytes);
        return texts.stream()
                .map(text -> Hmac.of(secret, text.getBytes(StandardCharsets.UTF_8)))
                .anyMatch(expected -> MessageDigest.isEqual(expected, given));
    }

    private static long timeMs(final String text) {
        if (!Digits.areOnly(text, 16)) {
            throw ApiError.badRequest("INVALID_PARAMETER", "timestamp must be milliseconds since 1970");
        }
        return Parameters.inMilliseconds(Long.parseLong(text));
    }

    private static long windowMs(final String text) {
        if (text == null) {
            return DEFAULT_WINDOW_MS;
        }
        if (!text.matches("[0-9]{1,5}(\\.[0-9]{1,3})?") || new BigDecimal(text).longValue() > 60_000) {
            throw ApiError.badRequest("INVALID_PARAMETER", "recvWindow must be 0 to 60000 milliseconds");
        }
        return Math.min(MAX_WINDOW_MS, new BigDecimal(text).longValue());
    }
}
