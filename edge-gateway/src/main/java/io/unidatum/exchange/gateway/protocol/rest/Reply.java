package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A REST response.
 *
 * @param replayed true if it repeats the outcome of an earlier request with the same id.
 * @param retryAfterSeconds value of the Retry-After header, 0 for none.
 * @param download a file in place of the body, null for none.
 */
public record Reply(int status, JsonNode body, boolean replayed, int retryAfterSeconds, Download download) {
    public Reply(final int status, final JsonNode body, final boolean replayed, final int retryAfterSeconds) {
        this(status, body, replayed, retryAfterSeconds, null);
    }

    static Reply download(final Download file) {
        return new Reply(200, null, false, 0, file);
    }

    static Reply ok(final JsonNode body) {
        return new Reply(200, body, false, 0);
    }
}
