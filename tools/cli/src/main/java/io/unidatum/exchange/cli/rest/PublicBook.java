package io.unidatum.exchange.cli.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.unidatum.exchange.protocol.Decimal8;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;

/** An order book built from public snapshots and level updates, where quantity 0 removes a level. Not thread safe. */
public final class PublicBook {
    private final TreeMap<Long, Long> bids = new TreeMap<>(Comparator.reverseOrder());
    private final TreeMap<Long, Long> asks = new TreeMap<>();
    private long sequence;

    /** Applies a message from the {@code orderbook} channel, or a REST response if this book is empty. */
    public void apply(final JsonNode message) {
        if (message.path("snapshot").asBoolean(false)) {
            bids.clear();
            asks.clear();
        }
        apply(bids, message.path("bids"));
        apply(asks, message.path("asks"));
        sequence = message.path("sequence").asLong();
    }

    /** The instrument sequence of the last message; 0 before the first one. */
    public long sequence() {
        return sequence;
    }

    /** The best prices of both sides, with 8 decimals. */
    public TopOfBook top() {
        return new TopOfBook(BookLevel.bestOf(bids), BookLevel.bestOf(asks));
    }

    /** Returns the bid quantities by price, best first, both with 8 decimals. */
    public Map<Long, Long> bids() {
        return bids;
    }

    /** Returns the ask quantities by price, best first, both with 8 decimals. */
    public Map<Long, Long> asks() {
        return asks;
    }

    private static void apply(final Map<Long, Long> side, final JsonNode levels) {
        for (final JsonNode level : levels) {
            final long price = Decimal8.parse(level.get(0).asText());
            final long quantity = Decimal8.parse(level.get(1).asText());
            if (quantity == 0) {
                side.remove(price);
            } else {
                side.put(price, quantity);
            }
        }
    }
}
