package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;

/** Completes a future with the response to a balances query. */
final class FutureBalances extends FutureResponse<BalancesPage> {
    void onBalances(final BalancesPage page) {
        future.complete(page);
    }

    /** A query produces an outcome only if the cluster rejects it. */
    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        future.completeExceptionally(
                new IllegalStateException("the cluster rejected the balances query: " + outcome.rejectReason()));
    }
}
