package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import java.util.concurrent.CompletableFuture;

/** Completes a future with the response to a balances query. */
final class FutureBalances implements CommandListener {
    private final CompletableFuture<BalancesPage> future = new CompletableFuture<>();

    CompletableFuture<BalancesPage> future() {
        return future;
    }

    void onBalances(final BalancesPage page) {
        future.complete(page);
    }

    /** A query produces an outcome only if the cluster rejects it. */
    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        future.completeExceptionally(
                new IllegalStateException("the cluster rejected the balances query: " + outcome.rejectReason()));
    }

    @Override
    public void onFailure(final CommandFailure failure) {
        future.completeExceptionally(new CommandFailedException(failure));
    }
}
