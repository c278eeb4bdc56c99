package io.unidatum.exchange.gateway.core.market;

/**
 * Bounds the order events that all markets together keep for subscribers who are behind. The markets that have a
 * backlog share the budget equally. Confined to the hub's event loop.
 */
final class BacklogBudget {
    /** An event takes about 300 bytes together with its encodings. */
    static final int MAX_EVENTS = 32_000;

    private int markets;

    /** Records that a market's backlog has changed its size. */
    void onChange(final int before, final int after) {
        markets += Integer.signum(after) - Integer.signum(before);
    }

    /** Whether a market may keep a backlog of this size. */
    boolean allows(final int events) {
        return events <= MAX_EVENTS / Math.max(1, markets);
    }
}
