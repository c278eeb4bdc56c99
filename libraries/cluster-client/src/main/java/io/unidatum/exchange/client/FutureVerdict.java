package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.OrderTestedDecoder;
import java.util.concurrent.CompletableFuture;

/** Completes a future with the response to a TestOrder. */
final class FutureVerdict implements CommandListener {
    private final CompletableFuture<OrderVerdict> future = new CompletableFuture<>();

    CompletableFuture<OrderVerdict> future() {
        return future;
    }

    void onTested(final OrderTestedDecoder tested) {
        future.complete(OrderVerdict.of(tested));
    }

    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        future.complete(OrderVerdict.rejected(outcome.rejectReason()));
    }

    @Override
    public void onFailure(final CommandFailure failure) {
        future.completeExceptionally(new CommandFailedException(failure));
    }
}
