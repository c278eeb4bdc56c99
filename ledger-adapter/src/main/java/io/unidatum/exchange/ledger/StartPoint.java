package io.unidatum.exchange.ledger;

import io.unidatum.exchange.client.journal.JournalPoint;
import java.util.Map;

/**
 * From where to follow the journal, as PostgreSQL has it. Compared by identity: each loading makes a new one, and what
 * was read under an older one is void.
 */
record StartPoint(JournalPoint stored, JournalPoint beforeLastFrame, Known known) {
    /**
     * What events alone do not say.
     *
     * @param deadManTimeouts time-outs, ns, of the dead-man timers that run, by account.
     * @param countsPositions encoding version 2, from which positions are counted, is switched on.
     * @param decAsset the id of DEC; 0 while there is no such asset.
     */
    record Known(
            Map<Long, Assets> assetsByInstrument,
            Map<Long, Long> deadManTimeouts,
            boolean countsPositions,
            int decAsset) {
        Known {
            assetsByInstrument = Map.copyOf(assetsByInstrument);
            deadManTimeouts = Map.copyOf(deadManTimeouts);
        }
    }

    /** An instrument's two assets. */
    record Assets(int base, int quote) {}
}
