package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.LazyJson;
import io.unidatum.exchange.gateway.core.share.LargeAnswers;
import io.unidatum.exchange.gateway.protocol.json.OrderService;
import java.util.concurrent.CompletableFuture;

/**
 * A REST response.
 *
 * @param replayed true if it repeats the outcome of an earlier request with the same id.
 * @param retryAfterSeconds the value of the Retry-After header, or 0 to omit the header.
 * @param download a file to send instead of the body, or null.
 * @param serialised the body in UTF-8 if it is large, or null.
 */
public record Reply(
        int status, JsonNode body, boolean replayed, int retryAfterSeconds, Download download, byte[] serialised) {
    public Reply(final int status, final JsonNode body, final boolean replayed, final int retryAfterSeconds) {
        this(status, body, replayed, retryAfterSeconds, null, null);
    }

    /** Serialises a large body off the event loop, in the turn of the account's firm. Only reads may wait for that. */
    public CompletableFuture<Reply> serialiseIfLarge(final LargeAnswers answers, final long account) {
        return body != null && LazyJson.isLarge(body)
                ? answers.build(
                        account, () -> new Reply(status, null, replayed, retryAfterSeconds, null, Json.bytes(body)))
                : CompletableFuture.completedFuture(this);
    }

    static Reply of(final OrderService.Response response) {
        return new Reply(response.status(), response.json(), response.replayed(), 0);
    }

    static Reply download(final Download file) {
        return new Reply(200, null, false, 0, file, null);
    }

    static Reply ok(final JsonNode body) {
        return new Reply(200, body, false, 0);
    }
}
