package io.unidatum.exchange.gateway.protocol.rest;

import static io.vertx.core.http.HttpHeaders.createOptimized;

import io.unidatum.exchange.gateway.core.orders.OrderRateLimit;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpServerResponse;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/** Sets the headers common to all responses. Constant values are encoded only once. */
final class ResponseHeaders {
    private static final CharSequence REQUEST_ID = createOptimized("X-Request-Id");
    private static final CharSequence LIMIT = createOptimized("RateLimit-Limit");
    private static final CharSequence REMAINING = createOptimized("RateLimit-Remaining");
    private static final CharSequence RESET = createOptimized("RateLimit-Reset");
    private static final CharSequence[][] FIXED = {
        header("Content-Type", "application/json"),
        header("Cache-Control", "no-store"),
        header("X-Content-Type-Options", "nosniff"),
        header("X-Frame-Options", "DENY"),
        header("Referrer-Policy", "no-referrer"),
        header("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
    };
    private static final Pattern VALID_REQUEST_ID = Pattern.compile("[A-Za-z0-9._:-]{1,64}");

    private ResponseHeaders() {}

    /** Returns the request id that the client chose, or a new one. */
    static String requestId(final MultiMap requestHeaders) {
        final String given = requestHeaders.get(REQUEST_ID);
        return given != null && VALID_REQUEST_ID.matcher(given).matches()
                ? given
                : HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    }

    static void begin(final HttpServerResponse response, final String requestId) {
        final MultiMap headers = response.headers().add(REQUEST_ID, requestId);
        for (final CharSequence[] header : FIXED) {
            headers.add(header[0], header[1]);
        }
    }

    static void putRateLimit(final HttpServerResponse response, final OrderRateLimit.Quota left) {
        response.headers()
                .set(LIMIT, Integer.toString(left.limit()))
                .set(REMAINING, Long.toString(left.remaining()))
                .set(RESET, "1");
    }

    private static CharSequence[] header(final String name, final String value) {
        return new CharSequence[] {createOptimized(name), createOptimized(value)};
    }
}
