package io.unidatum.exchange.apitests.spotapi;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;

/** A spot API client's local order book, built from a snapshot and the updates that follow it. */
final class FollowedBook {
    private final Map<BigDecimal, BigDecimal> bids = new TreeMap<>();
    private final Map<BigDecimal, BigDecimal> asks = new TreeMap<>();
    private long sequence;

    FollowedBook(final JsonNode snapshot) {
        set(bids, snapshot.get("bids"));
        set(asks, snapshot.get("asks"));
        sequence = snapshot.get("lastUpdateId").asLong();
    }

    long sequence() {
        return sequence;
    }

    /** Applies an update, unless the snapshot already includes it. */
    void on(final JsonNode update) {
        if (update.get("u").asLong() <= sequence) {
            return;
        }
        if (update.get("U").asLong() > sequence + 1) {
            throw new AssertionError("changes from " + sequence + " on are missing before " + update);
        }
        set(bids, update.get("b"));
        set(asks, update.get("a"));
        sequence = update.get("u").asLong();
    }

    private static void set(final Map<BigDecimal, BigDecimal> side, final JsonNode levels) {
        for (final JsonNode level : levels) {
            final BigDecimal price = new BigDecimal(level.get(0).asText());
            final BigDecimal quantity = new BigDecimal(level.get(1).asText());
            if (quantity.signum() == 0) {
                side.remove(price);
            } else {
                side.put(price, quantity);
            }
        }
    }

    @Override
    public String toString() {
        return "bids " + bids + " asks " + asks;
    }
}
