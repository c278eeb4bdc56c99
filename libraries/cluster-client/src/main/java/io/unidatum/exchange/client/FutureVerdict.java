package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.OrderTestedDecoder;

/** Completes a future with the response to a TestOrder. */
final class FutureVerdict extends FutureResponse<OrderVerdict> {
    void onTested(final OrderTestedDecoder tested) {
        future.complete(OrderVerdict.of(tested));
    }

    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        future.complete(OrderVerdict.rejected(outcome.rejectReason()));
    }
}
