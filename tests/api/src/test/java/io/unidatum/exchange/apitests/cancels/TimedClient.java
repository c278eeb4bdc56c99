package io.unidatum.exchange.apitests.cancels;

import java.io.IOException;
import java.util.UUID;

/** One connection of an account, on which the test chooses the time and window of each request. */
interface TimedClient extends AutoCloseable {
    enum Cancel {
        BY_CLIENT_ID,
        MASS,
        EMPTY_QUOTE
    }

    /** The market that a client trades in, and the client order id that it uses there. */
    record Market(int instrumentId, String base, String orderName) {
        Market(final int instrumentId, final String base) {
            this(instrumentId, base, UUID.randomUUID().toString());
        }

        /** FIX and the spot API would take an order with a recent id for a retry. */
        Market withNewOrderName() {
            return new Market(instrumentId, base);
        }

        String symbol() {
            return base + "-USD";
        }

        String compactSymbol() {
            return base + "USD";
        }
    }

    /**
     * The answer to a cancel.
     *
     * @param reportsSparing whether it tells a client of the protocol that a matching order may be left.
     */
    record Answer(boolean reportsSparing, String text) {}

    /** Places a bid that rests, as a quote if the cancel is to be an empty one. Fails unless it is accepted. */
    void place(Cancel target, long timeMs, long windowMs) throws IOException;

    Answer cancel(Cancel cancel, long timeMs, long windowMs) throws IOException;

    @Override
    void close() throws IOException;
}
