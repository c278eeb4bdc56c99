package io.unidatum.exchange.gateway.protocol.rest;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.core.orders.CommandSequence.Turn;
import io.unidatum.exchange.gateway.core.orders.GatewayRequestId;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * An additional API on the REST port. It shares the port's limits, but has its own response and error formats. Thread
 * safe.
 */
public interface MountedApi {
    /** Returns the router patterns of this API's paths. */
    List<String> paths();

    /** Whether a request takes a turn among the commands of its connection. Its body has not been read yet. */
    boolean sendsCommand(HttpServerRequest http);

    /**
     * Handles a request on an event loop, and must not block. The future may complete on any thread.
     *
     * @param notBeforeMs the time of a request that states none.
     */
    CompletableFuture<Reply> serve(
            HttpServerRequest http, byte[] body, Turn turn, long notBeforeMs, Consumer<GatewayRequestId> onCommand);

    Reply refusal(ApiError error);
}
