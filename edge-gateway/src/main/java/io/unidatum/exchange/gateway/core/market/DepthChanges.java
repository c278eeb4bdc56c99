package io.unidatum.exchange.gateway.core.market;

import io.unidatum.exchange.gateway.core.market.FeedMessage.Levels;
import java.util.Map;
import java.util.TreeMap;

/** Accumulates the book levels that have changed since the last publication, with their current quantities. */
public final class DepthChanges {
    private final Map<Long, Long> bids = new TreeMap<>();
    private final Map<Long, Long> asks = new TreeMap<>();
    private long firstSequence;

    DepthChanges(final long firstSequence) {
        this.firstSequence = firstSequence;
    }

    void add(final Levels changedBids, final Levels changedAsks) {
        add(bids, changedBids);
        add(asks, changedAsks);
    }

    private static void add(final Map<Long, Long> side, final Levels changes) {
        for (int i = 0; i < changes.prices().length; i++) {
            side.put(changes.prices()[i], changes.quantities()[i]);
        }
    }

    /** Clears the changes after a publication or a gap. */
    public void restart(final long sequence) {
        bids.clear();
        asks.clear();
        firstSequence = sequence;
    }

    /** Returns the instrument sequence of the first event that the accumulated changes cover. */
    public long firstSequence() {
        return firstSequence;
    }

    /** The quantities of changed bids, by price; 0 for a level that is gone. */
    public Map<Long, Long> bids() {
        return bids;
    }

    /** The quantities of changed asks, by price; 0 for a level that is gone. */
    public Map<Long, Long> asks() {
        return asks;
    }
}
