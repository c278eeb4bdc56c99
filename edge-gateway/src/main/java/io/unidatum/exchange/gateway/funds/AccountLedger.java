package io.unidatum.exchange.gateway.funds;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.unidatum.exchange.gateway.account.AccountFacts;
import io.unidatum.exchange.gateway.api.ApiException;
import io.unidatum.exchange.gateway.api.Failures;
import io.unidatum.exchange.gateway.view.ReadModel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * What the ledger has of accounts, never less than their owners know. Thread safe.
 *
 * @param readWait how long the read model and the ledger may take to get there.
 */
public record AccountLedger(LedgerClient client, ReadModel readModel, Duration readWait) {
    /**
     * Asks once the ledger has written all that has happened to the account's funds.
     *
     * @param path with a query.
     * @param minSequence that it must have reached besides.
     */
    public CompletableFuture<ObjectNode> get(final long account, final long minSequence, final String path) {
        final long wanted = Math.max(minSequence, readModel.promised(account));
        return AccountFacts.ask(readModel, account, 0, readWait, facts -> Math.max(wanted, facts.fundsSequence()))
                .thenCompose(needed -> client.get(path + "&min_sequence=" + needed, needed, readWait));
    }

    /**
     * How a trade was settled. That there is no such trade is certain only once the ledger has all that the read model
     * knows.
     */
    public CompletableFuture<ObjectNode> settlement(final long account, final long tradeId) {
        final String path = "/internal/settlement/trades/" + tradeId;
        return client.get(path).exceptionallyCompose(failure -> {
            final Throwable cause = Failures.cause(failure);
            if (!(cause instanceof ApiException ex) || ex.error().status() != 404) {
                return CompletableFuture.failedFuture(cause);
            }
            return AccountFacts.ask(readModel, account, 0, readWait, AccountFacts::sequence)
                    .thenCompose(known -> client.get(
                            "/internal/withdrawals?limit=1&account=" + Long.toUnsignedString(account) + "&min_sequence="
                                    + known,
                            known,
                            readWait))
                    .thenCompose(written -> client.get(path));
        });
    }

    /** Where an account's owner pays an asset in; the network is null for the asset's only one. */
    public CompletableFuture<ObjectNode> depositAddress(final long account, final String asset, final String network) {
        return client.get("/internal/deposit-address?account=" + Long.toUnsignedString(account) + "&asset=" + asset
                + (network == null ? "" : "&network=" + network));
    }
}
