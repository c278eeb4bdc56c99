package io.unidatum.exchange.runtime;

/** Handles JSON requests from other exchange processes under one path of a {@link StatusServer}. */
@FunctionalInterface
public interface JsonEndpoint {
    /**
     * Handles one request. Called concurrently from several threads. It may block for a bounded time, because health
     * and metrics are served on a separate thread.
     *
     * @throws Exception on failure. An {@link IllegalArgumentException} produces a 400 response with its message; any
     *     other exception produces a 503.
     */
    JsonResponse respond(JsonRequest request) throws Exception;
}
