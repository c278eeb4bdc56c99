package io.unidatum.exchange.engine;

/**
 * The fields that are written when an order is accepted or queued, and seldom read afterwards; see
 * {@link TradingOrder}.
 */
abstract class AcceptedOrder extends TradingOrder {
    long acceptedTime;
    /**
     * The order's time priority within its price level or the queue of triggered orders; lower values come first. Not
     * part of the replicated state.
     */
    long priority;
    /** The logical connection whose end cancels this order; 0 if there is none. */
    long connectionId;

    /** The words of the {@link ClientOrderId}. A separate object would cost a header and a further cache miss. */
    long clientId0;

    long clientId1;
    long clientId2;
    long clientId3;
    int clientId4;

    AcceptedOrder(final int number) {
        super(number);
    }

    /** Prefetches all fields that placing an order writes; see {@link Lookahead}. */
    final long touchAll() {
        // With references of either size, these fields are less than a cache line apart.
        return (isResting() ? 1 : 0)
                + owner()
                + id
                + flags
                + (account == null | linked == null ? 1 : 0)
                + acceptedTime
                + clientId4;
    }
}
