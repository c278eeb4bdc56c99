package io.unidatum.exchange.benchmarks.arrivals;

import io.unidatum.exchange.benchmarks.path.DurableExchange;
import io.unidatum.exchange.benchmarks.path.OrderKind;
import io.unidatum.exchange.benchmarks.path.Traders;
import java.io.IOException;

/** The protocols over which orders arrive. */
enum Protocol {
    BINARY(960),
    REST(256);

    private static final int BINARY_PAIRS = 4;

    private final int maxInFlight;

    Protocol(final int maxInFlight) {
        this.maxInFlight = maxInFlight;
    }

    /** Returns how many orders may be in flight. The limit is so low that the gateway refuses none. */
    int maxInFlight() {
        return maxInFlight;
    }

    /** Connects traders who send single orders, of which up to the given number are in flight. */
    Traders connect(final DurableExchange exchange, final int inFlight) throws IOException {
        return this == REST
                ? exchange.overRest(inFlight, OrderKind.UNMATCHED)
                : exchange.overBinarySingly(BINARY_PAIRS, inFlight / BINARY_PAIRS, OrderKind.UNMATCHED);
    }
}
