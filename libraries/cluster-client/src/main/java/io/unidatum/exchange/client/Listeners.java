package io.unidatum.exchange.client;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls a {@link CommandListener}, so that one that throws cannot keep the others from their results. */
final class Listeners {
    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

    private Listeners() {}

    static void complete(final CommandListener listener, final CommandOutcomeDecoder outcome) {
        try {
            listener.onOutcome(outcome);
        } catch (final RuntimeException ex) {
            LOG.error("action=command-listener failed on an outcome", ex);
        }
    }

    static void fail(final CommandListener listener, final CommandFailure failure) {
        try {
            listener.onFailure(failure);
        } catch (final RuntimeException ex) {
            LOG.error("action=command-listener failed on a failure", ex);
        }
    }
}
