package io.unidatum.exchange.ledger.events;

import io.unidatum.exchange.ledger.rows.LedgerFault;
import io.unidatum.exchange.ledger.rows.StartPoint;
import java.util.HashMap;
import java.util.Map;

/** Maps instruments to their base and quote assets. Not thread safe. */
final class InstrumentAssets {
    private final Map<Long, StartPoint.Assets> byInstrument;

    /** Creates the mapping from a copy of the given map, which is keyed by instrument id. */
    InstrumentAssets(final Map<Long, StartPoint.Assets> known) {
        byInstrument = new HashMap<>(known);
    }

    void put(final long instrumentId, final StartPoint.Assets assets) {
        byInstrument.put(instrumentId, assets);
    }

    /**
     * An instrument's assets.
     *
     * @throws LedgerFault if there is no such instrument.
     */
    StartPoint.Assets of(final long instrumentId, final long sequence) {
        final StartPoint.Assets assets = byInstrument.get(instrumentId);
        if (assets == null) {
            throw new LedgerFault("Event " + sequence + " names instrument " + instrumentId
                    + ", which neither the journal before it nor the database knows: one of them is damaged.");
        }
        return assets;
    }
}
