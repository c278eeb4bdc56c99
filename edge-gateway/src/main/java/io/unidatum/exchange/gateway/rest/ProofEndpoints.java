package io.unidatum.exchange.gateway.rest;

import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.funds.LedgerClient;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/** The proof of reserves, as the active ledger adapter has it. Thread safe. */
final class ProofEndpoints {
    /** Anybody can ask, and must leave room in the adapter's queue for deposits and withdrawals. */
    private static final int MAX_IN_FLIGHT = 32;

    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);
    private final LedgerClient ledger;

    ProofEndpoints(final LedgerClient ledger) {
        this.ledger = ledger;
    }

    List<Route> routes() {
        return List.of(
                new Route(HttpMethod.GET, "/api/v1/proof", this::statement, "number"),
                new Route(HttpMethod.GET, "/api/v1/account/proof", this::own));
    }

    private CompletableFuture<Reply> statement(final ApiRequest request) {
        final long number = request.number("number", 0, 1, Long.MAX_VALUE);
        return ask(number == 0 ? "" : "?number=" + number);
    }

    private CompletableFuture<Reply> own(final ApiRequest request) {
        return ask("?account=" + Long.toUnsignedString(request.reader().account()));
    }

    private CompletableFuture<Reply> ask(final String query) {
        if (!inFlight.tryAcquire()) {
            throw ApiError.unavailable("LEDGER_UNAVAILABLE", "too many proofs are being fetched: try again later");
        }
        return ledger.get("/internal/proof" + query)
                .whenComplete((json, failure) -> inFlight.release())
                .thenApply(Reply::ok);
    }
}
