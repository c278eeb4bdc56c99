package io.unidatum.exchange.gateway.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.orders.OrderEntry;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Cancels an order and places another, once it is clear that the other can be placed. Thread safe. */
record CancelReplace(Trading trading, OrderEntry entry) {
    private static final int FAILED = -2022;
    private static final int PARTLY_FAILED = -2021;

    /** What one half came to. */
    private record Half(String result, JsonNode response) {
        static final Half NOT_ATTEMPTED =
                new Half("NOT_ATTEMPTED", Json.object().nullNode());

        boolean isDone() {
            return result.equals("SUCCESS");
        }
    }

    CompletableFuture<JsonNode> carryOut(final Request request) {
        final Parameters parameters = request.parameters();
        final String mode = parameters.requiredWord("cancelReplaceMode");
        if (!mode.equals("STOP_ON_FAILURE") && !mode.equals("ALLOW_FAILURE")) {
            throw ApiError.badRequest(
                    "INVALID_PARAMETER", "cancelReplaceMode must be STOP_ON_FAILURE or ALLOW_FAILURE");
        }
        final Target target = Target.of(parameters, "cancelOrderId", "cancelOrigClientOrderId");
        final String cancelId = parameters.text("cancelNewClientOrderId");
        final String restriction = parameters.word("cancelRestrictions");
        final Trading.Wanted wanted = trading.wanted(request);
        final String exceededMode = parameters.word("orderRateLimitExceededMode");
        parameters.refuseOthers();
        final ApiException tooMany = tooMany(request, exceededMode);
        final CompletableFuture<Void> checked = tooMany == null
                ? trading.checkReplacement(request, target, wanted.order())
                : CompletableFuture.completedFuture(null);
        return checked.thenCompose(done ->
                        half(() -> trading.cancel(request, wanted.order().instrument(), target, cancelId, restriction)))
                .thenCompose(cancelled -> {
                    final CompletableFuture<Half> placed = cancelled.isDone() || mode.equals("ALLOW_FAILURE")
                            ? half(() -> place(request.second(), wanted, tooMany))
                            : CompletableFuture.completedFuture(Half.NOT_ATTEMPTED);
                    return placed.thenApply(replaced -> answer(cancelled, replaced));
                });
    }

    /** Counts the new order; returns what is wrong with that if the old one is to be cancelled all the same. */
    private ApiException tooMany(final Request request, final String exceededMode) {
        final boolean cancelsAllTheSame = "CANCEL_ONLY".equals(exceededMode);
        if (exceededMode != null && !cancelsAllTheSame && !exceededMode.equals("DO_NOTHING")) {
            throw ApiError.badRequest(
                    "INVALID_PARAMETER", "orderRateLimitExceededMode must be DO_NOTHING or CANCEL_ONLY");
        }
        try {
            entry.reserve(request.caller());
            return null;
        } catch (final ApiException ex) {
            if (cancelsAllTheSame && ex.error().code().equals("RATE_LIMITED")) {
                return ex;
            }
            throw ex;
        }
    }

    private CompletableFuture<JsonNode> place(
            final Request request, final Trading.Wanted wanted, final ApiException tooMany) {
        return tooMany == null ? trading.place(request, wanted) : CompletableFuture.failedFuture(tooMany);
    }

    /** A refusal is a result, a fault is not. */
    private static CompletableFuture<Half> half(final Supplier<CompletableFuture<JsonNode>> step) {
        return Failures.attempt(step).handle((response, failure) -> {
            if (failure == null) {
                return new Half("SUCCESS", response);
            }
            final Refusal refusal = Refusal.of(failure);
            if (refusal == null) {
                throw new IllegalStateException("half of a replacement failed", failure);
            }
            return new Half("FAILURE", refusal.toJson());
        });
    }

    private static JsonNode answer(final Half cancelled, final Half placed) {
        final ObjectNode data =
                Json.object().put("cancelResult", cancelled.result()).put("newOrderResult", placed.result());
        data.set("cancelResponse", cancelled.response());
        data.set("newOrderResponse", placed.response());
        if (cancelled.isDone() && placed.isDone()) {
            return data;
        }
        final boolean isPartly = cancelled.isDone() || placed.isDone();
        throw new Refusal.PartlyDone(new Refusal(
                isPartly ? 409 : 400,
                isPartly ? PARTLY_FAILED : FAILED,
                isPartly ? "Order cancel-replace partially failed." : "Order cancel-replace failed.",
                0,
                data));
    }
}
