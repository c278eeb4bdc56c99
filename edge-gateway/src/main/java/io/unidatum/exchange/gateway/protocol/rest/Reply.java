package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.protocol.json.OrderService;

/**
 * A REST response.
 *
 * @param replayed true if it repeats the outcome of an earlier request with the same id.
 * @param retryAfterSeconds the value of the Retry-After header, or 0 to omit the header.
 * @param download a file to send instead of the body, or null.
 */
public record Reply(int status, JsonNode body, boolean replayed, int retryAfterSeconds, Download download) {
    public Reply(final int status, final JsonNode body, final boolean replayed, final int retryAfterSeconds) {
        this(status, body, replayed, retryAfterSeconds, null);
    }

    static Reply of(final OrderService.Response response) {
        return new Reply(response.status(), response.json(), response.replayed(), 0);
    }

    static Reply download(final Download file) {
        return new Reply(200, null, false, 0, file);
    }

    static Reply ok(final JsonNode body) {
        return new Reply(200, body, false, 0);
    }
}
