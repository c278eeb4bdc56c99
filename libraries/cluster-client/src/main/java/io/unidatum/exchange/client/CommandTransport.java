package io.unidatum.exchange.client;

import org.agrona.DirectBuffer;

/** Sends commands to the leader. A successful offer does not guarantee delivery; only a response confirms it. */
@FunctionalInterface
interface CommandTransport {
    /**
     * Offers one command.
     *
     * @param length in bytes.
     * @return above 0 if the offer succeeded, else one of the results of {@link io.aeron.Publication#offer}.
     */
    long offer(DirectBuffer buffer, int offset, int length);
}
