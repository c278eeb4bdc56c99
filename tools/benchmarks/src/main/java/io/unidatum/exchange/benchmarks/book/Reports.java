package io.unidatum.exchange.benchmarks.book;

/**
 * Receives a book's events and keeps an order-sensitive digest of its trades. {@link ReportLog} also stores every
 * event.
 */
class Reports {
    private static final long A = 0x9E3779B97F4A7C15L;
    private static final long B = 0xC2B2AE3D27D4EB4FL;
    private static final long C = 0x165667B19E3779F9L;
    private static final int TURN = 7;

    long digest;
    long trades;

    void clear() {
        digest = 0;
        trades = 0;
    }

    /** Identifies the flow message to which subsequent reports belong. */
    void message(final int number, final long head) {}

    void accepted(final long id, final long price, final long quantity) {}

    void traded(final long makerId, final long takerId, final long price, final long quantity) {
        digest = Long.rotateLeft(digest, TURN) + (makerId * A ^ takerId * B) + (price * C ^ quantity);
        trades++;
    }

    void cancelled(final long id, final boolean sell, final long price) {}

    void replaced(final long id, final long price, final long quantity) {}

    void rejected(final long id) {
        throw new IllegalStateException("a message of the flow about order " + id + " is rejected");
    }
}
