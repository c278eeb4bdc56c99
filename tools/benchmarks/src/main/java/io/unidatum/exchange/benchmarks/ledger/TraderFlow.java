package io.unidatum.exchange.benchmarks.ledger;

import io.unidatum.exchange.benchmarks.engine.JournalVenue;

/** The behaviour of a group of traders. */
interface TraderFlow {
    int accounts();

    int markets();

    /** Sends one order, after any cancels that are due. */
    void next(JournalVenue venue);
}
