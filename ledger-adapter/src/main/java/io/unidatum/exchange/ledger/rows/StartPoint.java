package io.unidatum.exchange.ledger.rows;

import io.unidatum.exchange.client.journal.JournalPoint;
import java.util.Map;

/**
 * The stored position from which to follow the journal. Instances are compared by identity: each load creates a new
 * one, which invalidates batches read from an older one.
 */
public record StartPoint(JournalPoint stored, JournalPoint beforeLastFrame, Known known) {
    /**
     * The earlier state that is needed to translate events.
     *
     * @param deadManTimeouts the timeouts of running dead-man timers, in ns by account.
     * @param countsPositions whether the encoding version is at least 2, which introduced positions.
     * @param decAsset the id of DEC; 0 while there is no such asset.
     */
    public record Known(
            Map<Long, Assets> assetsByInstrument,
            Map<Long, Long> deadManTimeouts,
            boolean countsPositions,
            int decAsset) {
        public Known {
            assetsByInstrument = Map.copyOf(assetsByInstrument);
            deadManTimeouts = Map.copyOf(deadManTimeouts);
        }
    }

    /** An instrument's two assets. */
    public record Assets(int base, int quote) {}
}
