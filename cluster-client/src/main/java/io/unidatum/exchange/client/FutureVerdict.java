package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.OrderTestedDecoder;
import java.util.concurrent.CompletableFuture;

/** Turns the response to a test of an order into a future. */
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
