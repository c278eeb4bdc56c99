package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.Times;
import java.util.concurrent.CompletableFuture;

/** Serves the clock against which the timestamps of signed requests are checked. Stateless. */
final class TimeEndpoint {
    private static final long NS_PER_MS = 1_000_000;

    private TimeEndpoint() {}

    /** A liveness check only; {@code /health} has the details. */
    static CompletableFuture<Reply> ping(final ApiRequest request) {
        return CompletableFuture.completedFuture(Reply.ok(Json.object()));
    }

    static CompletableFuture<Reply> time(final ApiRequest request) {
        final long nowMs = System.currentTimeMillis();
        return CompletableFuture.completedFuture(Reply.ok(
                Json.object().put("time", Times.text(nowMs * NS_PER_MS)).put("timestamp", nowMs)));
    }
}
