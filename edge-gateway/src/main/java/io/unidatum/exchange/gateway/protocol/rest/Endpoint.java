package io.unidatum.exchange.gateway.protocol.rest;

import java.util.concurrent.CompletableFuture;

/** Serves one kind of request, on an event loop: it must not block. */
@FunctionalInterface
interface Endpoint {
    /** Handles a request, and throws if it is invalid. The future may complete on any thread. */
    CompletableFuture<Reply> serve(ApiRequest request);
}
