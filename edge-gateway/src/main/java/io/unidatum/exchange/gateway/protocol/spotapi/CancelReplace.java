package io.unidatum.exchange.gateway.protocol.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.api.Json;
import io.unidatum.exchange.gateway.api.RejectTable;
import io.unidatum.exchange.gateway.core.orders.OrderEntry;
import io.unidatum.exchange.sbe.order.RejectReason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/** Cancels an order and places another. A new order that is refused leaves the old one open. Thread safe. */
record CancelReplace(SpotTrading trading, OrderEntry entry) {
    private static final int FAILED = -2022;
    private static final int PARTLY_FAILED = -2021;

    /** The result of the cancel or of the new order. */
    private record Half(String result, JsonNode response) {
        static final Half NOT_ATTEMPTED =
                new Half("NOT_ATTEMPTED", Json.object().nullNode());

        boolean isDone() {
            return result.equals("SUCCESS");
        }
    }

    /** A parsed cancel-replace request. */
    private record Terms(
            SpotTarget target,
            String cancelId,
            String restriction,
            SpotTrading.ParsedOrder wanted,
            boolean placesWithoutCancel,
            boolean cancelsBeyondLimit) {}

    CompletableFuture<JsonNode> execute(final Request request) {
        final Terms terms = read(request);
        // The cancel or the new order may follow as a command of its own.
        request.turn().hold();
        return replace(request.countedIfPossible(entry), terms);
    }

    private Terms read(final Request request) {
        final Parameters parameters = request.parameters();
        final String mode = parameters.requiredWord("cancelReplaceMode");
        if (!mode.equals("STOP_ON_FAILURE") && !mode.equals("ALLOW_FAILURE")) {
            throw ApiError.badRequest(
                    "INVALID_PARAMETER", "cancelReplaceMode must be STOP_ON_FAILURE or ALLOW_FAILURE");
        }
        final SpotTarget target = SpotTarget.of(parameters, "cancelOrderId", "cancelOrigClientOrderId");
        final String cancelId = parameters.text("cancelNewClientOrderId");
        final String restriction = parameters.word("cancelRestrictions");
        final SpotTrading.ParsedOrder wanted = trading.wanted(request);
        final String exceededMode = parameters.word("orderRateLimitExceededMode");
        parameters.rejectUnknown();
        final boolean cancelsBeyondLimit = "CANCEL_ONLY".equals(exceededMode);
        if (exceededMode != null && !cancelsBeyondLimit && !exceededMode.equals("DO_NOTHING")) {
            throw ApiError.badRequest(
                    "INVALID_PARAMETER", "orderRateLimitExceededMode must be DO_NOTHING or CANCEL_ONLY");
        }
        return new Terms(target, cancelId, restriction, wanted, mode.equals("ALLOW_FAILURE"), cancelsBeyondLimit);
    }

    private CompletableFuture<JsonNode> replace(final Request request, final Terms terms) {
        return trading.replace(request, terms.target(), terms.restriction(), terms.wanted())
                .thenApply(replaced -> response(
                        new Half("SUCCESS", OrderJson.cancelled(replaced.cancelled(), terms.cancelId())),
                        new Half(
                                "SUCCESS",
                                OrderJson.placed(
                                        replaced.placed(), terms.wanted().responseType()))))
                .exceptionallyCompose(failure -> afterRefusal(request, terms, failure));
    }

    /**
     * Handles a rejected replace command, which had no effect. If the request's mode allows it, executes either the
     * cancel or the new order on its own.
     */
    private CompletableFuture<JsonNode> afterRefusal(
            final Request request, final Terms terms, final Throwable failure) {
        final Supplier<CompletableFuture<JsonNode>> refused = () -> CompletableFuture.failedFuture(failure);
        if (Failures.hasCode(failure, "CANCEL_REJECTED") || Failures.hasCode(failure, "CANCEL_RESTRICTED")) {
            return halves(terms, refused, () -> trading.place(request.second(), terms.wanted()));
        }
        return terms.cancelsBeyondLimit() && isBeyondLimit(request, failure)
                ? halves(terms, () -> cancel(request, terms), refused)
                : refused.get();
    }

    /**
     * Whether the gateway's or the account's order rate limit was exceeded. Returns false for the limit on repeated
     * rejects, although it uses the same error code.
     */
    private static boolean isBeyondLimit(final Request request, final Throwable failure) {
        return !request.isCounted() && Failures.hasCode(failure, "RATE_LIMITED")
                || Failures.errorOr(failure, ApiError.INTERNAL).equals(RejectTable.of(RejectReason.RATE_LIMITED));
    }

    private CompletableFuture<JsonNode> cancel(final Request request, final Terms terms) {
        return trading.cancel(
                request, terms.wanted().instrument(), terms.target(), terms.cancelId(), terms.restriction());
    }

    private static CompletableFuture<JsonNode> halves(
            final Terms terms,
            final Supplier<CompletableFuture<JsonNode>> cancel,
            final Supplier<CompletableFuture<JsonNode>> place) {
        return half(cancel).thenCompose(cancelled -> {
            final CompletableFuture<Half> placed = cancelled.isDone() || terms.placesWithoutCancel()
                    ? half(place)
                    : CompletableFuture.completedFuture(Half.NOT_ATTEMPTED);
            return placed.thenApply(replaced -> response(cancelled, replaced));
        });
    }

    /**
     * Runs either the cancel or the new order. A reject becomes a FAILURE result; internal errors and unknown outcomes
     * propagate.
     */
    private static CompletableFuture<Half> half(final Supplier<CompletableFuture<JsonNode>> step) {
        return Failures.attempt(step).handle((response, failure) -> {
            if (failure == null) {
                return new Half("SUCCESS", response);
            }
            if (Failures.hasCode(failure, "IN_DOUBT")) {
                throw new CompletionException(Failures.cause(failure));
            }
            final Refusal refusal = Refusal.of(failure);
            if (refusal == null) {
                throw new IllegalStateException("half of a replacement failed", failure);
            }
            return new Half("FAILURE", refusal.toJson());
        });
    }

    private static JsonNode response(final Half cancelled, final Half placed) {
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
