package io.unidatum.exchange.client.binary;

import io.unidatum.exchange.sbe.order.CommandOutcomeDecoder;
import io.unidatum.exchange.sbe.order.QuoteResultsDecoder;
import io.unidatum.exchange.sbe.session.RejectCode;

/**
 * Receives the result of one command. Exactly one of {@link #onOutcome}, {@link #onFailure} and {@link #onReject} is
 * called, once, on one of the client's threads. It must not block or throw, but may submit further commands.
 */
public interface BinaryOutcomeListener {
    /**
     * Called when the exchange has accepted and committed the command, or has rejected it.
     *
     * @param outcome the response, valid only during the call.
     */
    void onOutcome(CommandOutcomeDecoder outcome);

    /**
     * Called after the outcome of an accepted mass quote with the flag reportLevels or skipCrossing, unless the
     * connection breaks between the two.
     *
     * @param results the result and order id of each level, valid only during the call.
     */
    default void onQuoteResults(final QuoteResultsDecoder results) {}

    /**
     * Called when the command fails without an outcome.
     *
     * @param failure indicates whether the command may have been executed.
     * @param code the gateway's reject code; NULL_VAL if the command timed out, a later command has overtaken it, or
     *     the client was closed.
     */
    void onFailure(BinaryFailure failure, RejectCode code);

    /**
     * Called when the gateway rejects the command. By default it calls {@link #onFailure}.
     *
     * @param failure indicates whether the command may have been executed.
     * @param code the gateway's reject code.
     * @param text the explanation. If the exchange has no room, it begins with a reason such as ORDER_CAPACITY.
     */
    default void onReject(final BinaryFailure failure, final RejectCode code, final String text) {
        onFailure(failure, code);
    }
}
