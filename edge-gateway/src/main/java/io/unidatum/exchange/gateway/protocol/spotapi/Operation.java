package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.gateway.core.auth.Access;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A spot API operation, available over REST and WebSocket.
 *
 * @param sendsCommand whether its requests take a turn among the commands of their connection.
 * @param work executes it without blocking; reports errors by throwing or failing with an
 *     {@link io.unidatum.exchange.gateway.api.ApiException}.
 */
public record Operation(
        Access access, boolean sendsCommand, Function<Request, CompletableFuture<? extends JsonNode>> work) {
    public boolean reducesRisk() {
        return access == Access.CANCEL;
    }
}
