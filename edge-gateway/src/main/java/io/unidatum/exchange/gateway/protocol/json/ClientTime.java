package io.unidatum.exchange.gateway.protocol.json;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Digits;
import io.unidatum.exchange.gateway.core.orders.RequestTime;

/** Reads the time that a REST or WebSocket client gives its request. Stateless. */
public final class ClientTime {
    /**
     * How far that time may be from the exchange's clock, in either direction. A retry that is sent within 14 s thus
     * expires before the cluster forgets the first attempt.
     */
    public static final long WINDOW_MS = 10_000;

    private static final int MAX_DIGITS = 15;

    private ClientTime() {}

    /**
     * Parses a time that no signature covers. A late request is not refused here, because the cluster decides that.
     *
     * @param name the field or header, for errors.
     * @param malformedCode the code of the error for a text that is not a time.
     */
    public static RequestTime parse(final String text, final String name, final String malformedCode) {
        final long timeMs = Digits.parse(text, MAX_DIGITS);
        if (timeMs < RequestTime.EARLIEST_MS) {
            throw ApiError.badRequest(malformedCode, name + " must be milliseconds (not seconds) since 1970");
        }
        return of(timeMs);
    }

    public static RequestTime of(final long timeMs) {
        return RequestTime.ofClient(timeMs, WINDOW_MS);
    }

    /** Refuses a time that is too far ahead, because its deadline would protect nothing. */
    public static void checkNotAhead(final RequestTime time, final String name, final long nowMs) {
        if (time.epochMs() - nowMs > WINDOW_MS) {
            throw stale(name, nowMs);
        }
    }

    public static ApiException stale(final String name, final long nowMs) {
        return ApiError.unauthenticated(
                "STALE_TIMESTAMP",
                name + " is more than 10 s from the exchange's clock: send milliseconds since 1970 and set your clock;"
                        + " the exchange's is at " + nowMs);
    }
}
