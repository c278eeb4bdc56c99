package io.unidatum.exchange.benchmarks.width;

import java.io.IOException;
import java.time.Duration;
import java.util.regex.Pattern;

/** A client of one interface. It sends one request at a time. */
interface Line extends AutoCloseable {
    /** How long any response may take to begin. */
    Duration TIMEOUT = Duration.ofMinutes(2);

    /**
     * A successful response.
     *
     * @param ns the time from sending the request until the response was complete.
     * @param text the last message of the response, or the beginning of a large download.
     * @param bytes the size of the whole response.
     */
    record Reply(long ns, String text, long bytes) {}

    /**
     * Sends a request, and waits for its response.
     *
     * @param last finds the message that completes the response, where the interface can send several.
     * @throws IOException if the response is not a success, or does not come.
     */
    Reply call(String request, Pattern last) throws IOException, InterruptedException;

    @Override
    default void close() throws IOException {}
}
