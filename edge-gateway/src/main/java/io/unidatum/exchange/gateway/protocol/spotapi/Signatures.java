package io.unidatum.exchange.gateway.protocol.spotapi;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.core.auth.ApiSecrets;
import io.unidatum.exchange.gateway.core.auth.Authenticator;
import io.unidatum.exchange.gateway.core.auth.Caller;
import io.unidatum.exchange.gateway.core.auth.KeyCheck;
import io.unidatum.exchange.gateway.core.auth.TestAccounts;
import io.unidatum.exchange.gateway.core.orders.RequestTime;
import io.unidatum.exchange.runtime.Hmac;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Authenticates spot API requests. The API keys are those of the native API, but the HMAC key is the secret's hex text.
 * Thread safe.
 */
public final class Signatures {
    private static final long DEFAULT_WINDOW_MS = 5_000;
    private static final Pattern WINDOW = Pattern.compile("[0-9]{1,18}(\\.[0-9]{1,3})?");
    private static final long AHEAD_MS = 1_000;
    private static final long MAX_SIGNED_WINDOW_MS = 60_000;

    private final KeyCheck keys;
    private final TestAccounts testAccounts;

    public Signatures(final Authenticator authenticator) {
        this.keys = authenticator.keys();
        this.testAccounts = authenticator.testAccounts();
    }

    /** The authenticated caller and the request's time. */
    public record Signed(Caller caller, RequestTime time) {}

    /**
     * Authenticates a request, consuming signature, timestamp and recvWindow.
     *
     * @param apiKey id of the key, null if none was given.
     * @param texts candidates for the signed text, since clients differ in their encoding.
     * @param address the client's IP address, for keys with an allowlist.
     * @param mayBeLate whether a stale request is accepted, for up to {@link Authenticator#LATE_CANCEL_MS}, and
     *     one from a clock that is up to {@link RequestTime#MAX_AHEAD_MS} ahead.
     * @param notBeforeMs the time of a request that has no timestamp.
     * @return the caller; in development mode, a request without credentials acts for the first test account.
     * @throws ApiException 401 or 400 if the credentials are missing or invalid, 503 if the keys are still loading.
     */
    public Signed check(
            final String apiKey,
            final Parameters parameters,
            final List<String> texts,
            final String address,
            final boolean mayBeLate,
            final long notBeforeMs) {
        final String signature = parameters.text("signature");
        final String timestamp = parameters.text("timestamp");
        final String window = parameters.text("recvWindow");
        // A cancel must not fail over a window that is capped anyway.
        final long windowMs = windowMs(window, mayBeLate ? Long.MAX_VALUE : MAX_SIGNED_WINDOW_MS);
        if (apiKey == null && signature == null) {
            return new Signed(
                    testAccounts.caller(null),
                    timestamp == null ? untimed(window, notBeforeMs) : timeOf(timestamp, windowMs));
        }
        if (!Digits.areOnly(apiKey, 20)) {
            throw new ApiException(401, "INVALID_CREDENTIALS", "the API key must be one of this exchange's: a number");
        }
        if (signature == null || timestamp == null) {
            throw ApiError.missing(signature == null ? "signature" : "timestamp");
        }
        final RequestTime time = timeOf(timestamp, windowMs);
        final long nowMs = System.currentTimeMillis();
        final long ageMs = nowMs - time.epochMs();
        final boolean isUntimely = mayBeLate
                ? ageMs > Authenticator.LATE_CANCEL_MS || -ageMs > RequestTime.MAX_AHEAD_MS
                : time.isLate(nowMs) || isAhead(time, nowMs);
        if (isUntimely) {
            throw stale();
        }
        return new Signed(verified(apiKey, signature, texts, address), time);
    }

    /**
     * Returns the time of a request inside a session, consuming timestamp and recvWindow. A late command is left to the
     * cluster, which still executes a cancel and answers a retry. No window is too long, because it is capped.
     *
     * @param notBeforeMs the time of a request that has no timestamp.
     */
    public static RequestTime timeInSession(
            final Parameters parameters, final Operation operation, final long notBeforeMs) {
        final String timestamp = parameters.text("timestamp");
        final String window = parameters.text("recvWindow");
        if (timestamp == null) {
            return untimed(window, notBeforeMs);
        }
        final RequestTime time = timeOf(timestamp, windowMs(window, Long.MAX_VALUE));
        if (operation.reducesRisk() && time.epochMs() < RequestTime.EARLIEST_MS) {
            // Taken at its word, this cancel would spare every order.
            return RequestTime.notBefore(notBeforeMs);
        }
        final long nowMs = System.currentTimeMillis();
        if (isAhead(time, nowMs) && !operation.reducesRisk() || time.isLate(nowMs) && !operation.sendsCommand()) {
            throw stale();
        }
        return time;
    }

    public static ApiException stale() {
        return ApiError.badRequest(
                "STALE_TIMESTAMP",
                "Timestamp for this request is outside of the recvWindow: the exchange's clock is at "
                        + System.currentTimeMillis());
    }

    public static boolean isAhead(final RequestTime time, final long nowMs) {
        return time.epochMs() >= nowMs + AHEAD_MS;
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

    /** Without a timestamp, the window begins when the request can first have arrived. */
    private static RequestTime untimed(final String window, final long notBeforeMs) {
        return window == null
                ? RequestTime.notBefore(notBeforeMs)
                : new RequestTime(notBeforeMs, windowMs(window, Long.MAX_VALUE), false, notBeforeMs);
    }

    private static RequestTime timeOf(final String text, final long windowMs) {
        if (!Digits.areOnly(text, 16)) {
            throw ApiError.badRequest("INVALID_PARAMETER", "timestamp must be milliseconds since 1970");
        }
        return RequestTime.ofClient(Parameters.inMilliseconds(Long.parseLong(text)), windowMs);
    }

    private static long windowMs(final String text, final long maxMs) {
        if (text == null) {
            return DEFAULT_WINDOW_MS;
        }
        if (!WINDOW.matcher(text).matches() || new BigDecimal(text).longValue() > maxMs) {
            throw ApiError.badRequest("INVALID_PARAMETER", "recvWindow must be 0 to 60000 milliseconds");
        }
        return new BigDecimal(text).longValue();
    }
}
