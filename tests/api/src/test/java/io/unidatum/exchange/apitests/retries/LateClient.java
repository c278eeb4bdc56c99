package io.unidatum.exchange.apitests.retries;

import io.unidatum.exchange.apitests.retries.RetryClient.Write;
import java.io.IOException;

/** An open connection of one account, which sends one request without waiting for anything. */
interface LateClient extends AutoCloseable {
    /** Sends FILLED_ORDER under the same id each time, CANCEL or MASS_CANCEL. */
    void send(Write write) throws IOException;

    /** Sends the copy of FILLED_ORDER that arrives first. */
    default void retry() throws IOException {
        send(Write.FILLED_ORDER);
    }

    /** Sets the deadline of the next request, in cluster time, if the protocol has the client choose it. */
    default void validUntil(final long clusterMs) {}

    /** Waits for the response, and returns its text. */
    String response() throws IOException;

    @Override
    void close() throws IOException;
}
