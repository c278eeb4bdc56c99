package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;

/** Completes a future with a command's outcome. */
final class FutureOutcome extends FutureResponse<CommandResult> {
    @Override
    public void onOutcome(final CommandOutcomeDecoder outcome) {
        future.complete(CommandResult.of(outcome));
    }
}
