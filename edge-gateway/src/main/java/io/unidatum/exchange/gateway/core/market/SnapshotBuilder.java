package io.unidatum.exchange.gateway.core.market;

/** Encodes the large snapshots of subscriptions off the hub's event loop, which also carries orders. */
public interface SnapshotBuilder {
    /** A snapshot with more levels or orders than this is large. */
    int MAX_SMALL = 256;

    /** Takes a job through its steps, in their order. Called on the hub's event loop. */
    void build(Job job);

    /** One message of a snapshot. */
    interface Job {
        /** Whether the subscription has ended, so that the steps may be left out. May be called from any thread. */
        boolean isCancelled();

        /** Copies the data on the hub's event loop. Returns null if there is nothing to send now. */
        MarketMessage copy();

        /** Encodes a copy on any thread. */
        void encode(MarketMessage message);

        /** Ends the job on the hub's event loop, with the result of {@link #copy}. */
        void send(MarketMessage message);
    }
}
