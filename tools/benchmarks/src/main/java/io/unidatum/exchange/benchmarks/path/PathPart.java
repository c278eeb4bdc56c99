package io.unidatum.exchange.benchmarks.path;

import io.unidatum.exchange.benchmarks.Comparison;
import java.util.Locale;

/** The load patterns of the path benchmark. Only the native REST parts also run against the bare handler. */
enum PathPart {
    IDLE("nothing to do"),
    REST_PAUSE("REST, one order after a pause of a second"),
    REST("REST, one order after the other"),
    REST64("REST, one order after the other on each of CONNECTIONS"),
    REST_OPEN("REST, RATE orders a second, each at its time"),
    BINARY_PAUSE("binary port, one order after a pause of a second"),
    BINARY("binary port, one order after the other"),
    BATCH20("binary port, SESSIONS with batches of 20"),
    FIX("FIX, one order after the other"),
    FIX32("FIX, one order after the other on each of 32 pairs of sessions"),
    FIX_OPEN("FIX, RATE orders a second, each at its time"),
    SPOT_OPEN("Binance-compatible API, RATE orders a second, each at its time"),
    TRADES1("from a trade in the cluster to a WebSocket subscriber"),
    TRADES100("from a trade in the cluster to the last of 100 WebSocket subscribers"),
    TRADES1000("from a trade in the cluster to the last of 1,000 WebSocket subscribers");

    private final String description;

    PathPart(final String description) {
        this.description = description;
    }

    /** Returns whether this part also runs against the bare handler. */
    boolean isRest() {
        return ordinal() >= REST_PAUSE.ordinal() && ordinal() <= REST_OPEN.ordinal();
    }

    /** Returns whether the order rate is high enough to measure CPU time per order. Other parts measure idle cost. */
    boolean isBusy() {
        return this == REST
                || this == REST64
                || this == REST_OPEN
                || this == BINARY
                || this == BATCH20
                || this == FIX
                || this == FIX32
                || this == FIX_OPEN
                || this == SPOT_OPEN;
    }

    /** Returns the prefix of this part's figure names. */
    String figure() {
        return "path." + name().toLowerCase(Locale.ROOT);
    }

    Comparison comparison() {
        return new Comparison(figure(), description, "bare", this == REST64 || this == BATCH20 || this == FIX32);
    }
}
