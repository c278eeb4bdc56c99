package io.unidatum.exchange.benchmarks.settlement;

import io.unidatum.exchange.benchmarks.Settings;

/** The parts of the benchmark. Each has a DeCoin node and a database of its own. */
enum SettlementPart {
    POOLED,
    SLOW,
    SEGREGATED;

    /** Returns the transfers per second that this part's node accepts. */
    int nodeRate(final Settings settings) {
        return this == SLOW ? settings.count("SLOW_RATE", 50, 1) : settings.count("NODE_RATE", 300, 1);
    }
}
