package io.unidatum.exchange.gateway.protocol.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiError;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/**
 * Joins the proofs of a firm's accounts. They must all belong to one statement: otherwise funds that were transferred
 * in between would be counted twice, or not at all.
 *
 * @param proofs fetches one account's proof in the newest statement.
 */
record FirmProof(LongFunction<CompletableFuture<ObjectNode>> proofs, long master, List<Long> subAccounts) {
    private static final int MAX_ATTEMPTS = 3;

    CompletableFuture<ObjectNode> fetch() {
        return fetch(1);
    }

    private CompletableFuture<ObjectNode> fetch(final int attempt) {
        if (attempt > MAX_ATTEMPTS) {
            throw ApiError.unavailable(
                    "LEDGER_UNAVAILABLE", "the statement kept changing while the proof was fetched: try again");
        }
        return proofs.apply(master).thenCompose(firm -> addRemaining(firm, firm.putArray("sub_accounts"), attempt));
    }

    /** Fetches one proof at a time, so that a large firm takes only one of the adapter's connections. */
    private CompletableFuture<ObjectNode> addRemaining(
            final ObjectNode firm, final ArrayNode parts, final int attempt) {
        if (parts.size() == subAccounts.size()) {
            return CompletableFuture.completedFuture(firm);
        }
        return proofs.apply(subAccounts.get(parts.size())).thenCompose(proof -> {
            if (!proof.path("statement").equals(firm.path("statement"))) {
                // A new statement was published while the proofs were being fetched. Start again with that statement.
                return fetch(attempt + 1);
            }
            parts.add(proof.retain("account", "assets"));
            return addRemaining(firm, parts, attempt);
        });
    }
}
