package io.unidatum.exchange.engine.state;

/**
 * The fields that are written when an order is accepted or queued, and seldom read afterwards; see
 * {@link TradingOrder}.
 */
public abstract class AcceptedOrder extends TradingOrder {
    public long acceptedTime;
    /**
     * The order's time priority; lower values come first. In the book it is the order's public id, which is replicated
     * state from encoding version 11 on. In the queue of triggered orders it is local to this process.
     */
    public long priority;
    /** The logical connection whose end cancels this order; 0 if there is none. */
    public long connectionId;

    /** The words of the {@link ClientOrderId}. A separate object would cost a header and a further cache miss. */
    long clientId0;

    long clientId1;
    long clientId2;
    long clientId3;
    int clientId4;

    AcceptedOrder(final int number) {
        super(number);
    }

    /** Prefetches all fields that placing an order writes; see {@code Lookahead}. */
    public final long touchAll() {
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
