package io.unidatum.exchange.gateway.protocol.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.core.account.AccountFacts;
import io.unidatum.exchange.gateway.core.view.ReadModel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Queries the ledger for account data, with read-your-writes consistency. Thread safe.
 *
 * @param readWait the maximum time for the read model and the ledger to catch up.
 */
public record AccountLedger(LedgerClient client, ReadModel readModel, Duration readWait) {
    /**
     * Queries the ledger once it has stored all funding events of the account.
     *
     * @param path must include a query string.
     * @param minSequence an additional sequence that the ledger must have reached.
     */
    public CompletableFuture<ObjectNode> get(final long account, final long minSequence, final String path) {
        final long wanted = Math.max(minSequence, readModel.promised(account));
        return AccountFacts.query(readModel, account, 0, readWait, facts -> Math.max(wanted, facts.fundsSequence()))
                .thenCompose(needed -> client.get(path + "&min_sequence=" + needed, needed, readWait));
    }

    /** Reads one withdrawal of an account, as {@link #get} does. Fails with UNKNOWN_WITHDRAWAL if there is none. */
    public CompletableFuture<ObjectNode> withdrawal(final long account, final long minSequence, final long id) {
        final String owner = Long.toUnsignedString(account);
        return get(account, minSequence, "/internal/withdrawals/" + id + "?account=" + owner)
                .thenApply(json -> {
                    final JsonNode list = json.path("withdrawals");
                    if (list.size() != 1 || !(list.get(0) instanceof ObjectNode found)) {
                        throw new ApiException(
                                404, "UNKNOWN_WITHDRAWAL", "your account has no withdrawal with this id");
                    }
                    return found.put("account", owner);
                });
    }

    /** Returns the settlement of a trade. A 404 is returned only after the ledger has caught up with the read model. */
    public CompletableFuture<ObjectNode> settlement(final long account, final long tradeId) {
        final String path = "/internal/settlement/trades/" + tradeId;
        return client.get(path).exceptionallyCompose(failure -> {
            final Throwable cause = Failures.cause(failure);
            if (!(cause instanceof ApiException ex) || ex.error().status() != 404) {
                return CompletableFuture.failedFuture(cause);
            }
            return AccountFacts.query(readModel, account, 0, readWait, AccountFacts::sequence)
                    .thenCompose(known -> client.get(
                            "/internal/withdrawals?limit=1&account=" + Long.toUnsignedString(account) + "&min_sequence="
                                    + known,
                            known,
                            readWait))
                    .thenCompose(written -> client.get(path));
        });
    }

    /** Returns an account's deposit address. The network may be null if the asset has only one. */
    public CompletableFuture<ObjectNode> depositAddress(final long account, final String asset, final String network) {
        return client.get("/internal/deposit-address?account=" + Long.toUnsignedString(account) + "&asset=" + asset
                + (network == null ? "" : "&network=" + network));
    }
}
