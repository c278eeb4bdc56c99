package io.unidatum.exchange.gateway.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.funds.LedgerClient;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The proof of reserves, as the active ledger adapter has it. Thread safe. */
final class ProofEndpoints {
    /** Anybody can ask for statements, and must leave most connections to the adapter for customers. */
    private static final int PUBLIC_IN_FLIGHT = 3;

    private static final int PRIVATE_IN_FLIGHT = 32;
    private static final long CACHE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String PATH = "/internal/proof";

    private final Semaphore older = new Semaphore(PUBLIC_IN_FLIGHT);
    private final Semaphore customers = new Semaphore(PRIVATE_IN_FLIGHT);
    private final LedgerClient ledger;
    private CompletableFuture<ObjectNode> newest;
    private long askedNs;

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
        return number == 0 ? newest().thenApply(json -> Reply.ok(json.deepCopy())) : ask(older, "?number=" + number);
    }

    private synchronized CompletableFuture<ObjectNode> newest() {
        if (newest == null || newest.isDone() && System.nanoTime() - askedNs > CACHE_NS) {
            askedNs = System.nanoTime();
            newest = ledger.get(PATH);
        }
        return newest;
    }

    private CompletableFuture<Reply> own(final ApiRequest request) {
        return ask(
                customers, "?account=" + Long.toUnsignedString(request.reader().account()));
    }

    private CompletableFuture<Reply> ask(final Semaphore inFlight, final String query) {
        if (!inFlight.tryAcquire()) {
            throw ApiError.unavailable("LEDGER_UNAVAILABLE", "too many proofs are being fetched: try again later");
        }
        return ledger.get(PATH + query)
                .whenComplete((json, failure) -> inFlight.release())
                .thenApply(Reply::ok);
    }
}
