package io.unidatum.exchange.devnet;

/**
 * Models the real node's processing time as a function of chain length, measured at 50,000 transactions. That node
 * serialises the whole chain to JSON to report its size, and searches linearly from the oldest block.
 */
final class NodeCosts {
    private static final long STATUS_NS = 6_000;
    private static final long SEARCH_NS = 60;

    private NodeCosts() {}

    /** {@return nanoseconds that {@code /status} takes} */
    static long status(final Chain chain) {
        return STATUS_NS * chain.transactionCount();
    }

    /** {@return nanoseconds that the search for a transaction or an address takes} */
    static long search(final Chain chain) {
        return SEARCH_NS * chain.transactionCount();
    }
}
