package io.unidatum.exchange.marketdata;

/** The lifecycle states of a publisher. */
enum PublisherState {
    /** The publisher is loading its initial state. */
    BEGINNING,
    /** The publisher is replaying the journal, or awaits an upgrade of the data, and does not publish yet. */
    CATCHING_UP,
    /** The publisher has caught up and is publishing. */
    LIVE,
    /** The publisher has stopped permanently. */
    FAILED
}
