package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;

/** Completes a future with the response to a journal end query. */
final class FutureJournalEnd extends FutureResponse<Long> {
    void onEnd(final long lastSequence) {
        future.complete(lastSequence);
    }

    /** This query produces an outcome only if the cluster cannot decode it. */
    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        future.completeExceptionally(
                new IllegalStateException("the cluster rejected the journal end query: " + outcome.rejectReason()));
    }
}
