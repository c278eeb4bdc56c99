package io.unidatum.exchange.gateway.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.auth.Access;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Something that can be asked, over REST and WebSocket alike.
 *
 * @param work carries it out without blocking; throws or fails with an {@link
 *     io.unidatum.exchange.gateway.api.ApiException} if it does not.
 */
public record Operation(Access access, Function<Request, CompletableFuture<? extends JsonNode>> work) {}
