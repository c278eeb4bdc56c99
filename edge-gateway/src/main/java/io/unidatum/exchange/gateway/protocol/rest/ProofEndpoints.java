package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.Core;
import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.protocol.ledger.LedgerClient;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** REST endpoints for the proof of reserves, which the active ledger adapter provides. Thread safe. */
final class ProofEndpoints {
    /**
     * The maximum number of concurrent requests for statements. Anyone can request them, so the limit is low to leave
     * most ledger adapter connections for customers.
     */
    private static final int PUBLIC_IN_FLIGHT = 3;

    private static final int PRIVATE_IN_FLIGHT = 32;

    /**
     * The maximum number of concurrent requests for firms' proofs, which can be a hundred times as large as a single
     * account's.
     */
    private static final int FIRMS_IN_FLIGHT = 2;

    private static final long CACHE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final String PATH = "/internal/proof";

    private final Semaphore older = new Semaphore(PUBLIC_IN_FLIGHT);
    private final Semaphore customers = new Semaphore(PRIVATE_IN_FLIGHT);
    private final Semaphore firmProofs = new Semaphore(FIRMS_IN_FLIGHT);
    private final Core core;
    private final LedgerClient ledger;
    private CompletableFuture<ObjectNode> newest;
    private long requestedNs;

    ProofEndpoints(final Core core, final LedgerClient ledger) {
        this.core = core;
        this.ledger = ledger;
    }

    List<Route> routes(final FirmEndpoints firms) {
        return List.of(
                new Route(HttpMethod.GET, "/api/v1/proof", this::statement, "number"),
                firms.orSubAccount(new Route(HttpMethod.GET, "/api/v1/account/proof", this::own, "firm")));
    }

    private CompletableFuture<Reply> statement(final ApiRequest request) {
        final long number = request.number("number", 0, 1, Long.MAX_VALUE);
        return number == 0
                ? newest().thenApply(json -> Reply.ok(json.deepCopy()))
                : query(older, () -> ledger.get(PATH + "?number=" + number));
    }

    private synchronized CompletableFuture<ObjectNode> newest() {
        if (newest == null || newest.isDone() && System.nanoTime() - requestedNs > CACHE_NS) {
            requestedNs = System.nanoTime();
            newest = ledger.get(PATH);
        }
        return newest;
    }

    private CompletableFuture<Reply> own(final ApiRequest request) {
        final long account = request.reader().account();
        if (!request.flag("firm")) {
            return query(customers, () -> proofOf(account));
        }
        return core.account(account, 0, facts -> facts.firm().subAccounts().stream()
                        .map(AccountFacts::id)
                        .toList())
                .thenCompose(subAccounts -> query(
                        subAccounts.isEmpty() ? customers : firmProofs,
                        new FirmProof(this::proofOf, account, subAccounts)::fetch));
    }

    private CompletableFuture<ObjectNode> proofOf(final long account) {
        return ledger.get(PATH + "?account=" + Long.toUnsignedString(account));
    }

    private static CompletableFuture<Reply> query(
            final Semaphore inFlight, final Supplier<CompletableFuture<ObjectNode>> fetch) {
        if (!inFlight.tryAcquire()) {
            throw ApiError.unavailable("LEDGER_UNAVAILABLE", "too many proofs are being fetched: try again later");
        }
        return Failures.attempt(fetch)
                .whenComplete((json, failure) -> inFlight.release())
                .thenApply(Reply::ok);
    }
}
