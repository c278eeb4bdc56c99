package io.unidatum.exchange.gateway.core.history;

/**
 * A point in the ledger at which an account's totals are known. Immutable.
 *
 * @param sequence the last event that the totals include.
 * @param lastTradeId the last trade of any account up to that event.
 */
record Checkpoint(long sequence, long lastTradeId) {
    /** Before the first event, when all totals are zero. */
    static final Checkpoint START = new Checkpoint(0, 0);
}
