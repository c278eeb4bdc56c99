package io.unidatum.exchange.engine.model;

import java.util.HashMap;
import java.util.Map;

/**
 * Models the price collar. The reference is the last price at the start of the command, or the price of an auction
 * within that command.
 */
final class ModelCollars {
    private final Map<Long, Long> references = new HashMap<>();

    void begin(final ModelState state) {
        references.clear();
        state.instruments.values().forEach(i -> references.put(i.id, i.lastPrice));
    }

    void auctioned(final ModelInstrument instrument) {
        references.put(instrument.id, instrument.lastPrice);
    }

    boolean isOutside(final ModelInstrument instrument, final long price) {
        final long reference = references.getOrDefault(instrument.id, 0L);
        if (instrument.collar == 0 || reference == 0) {
            return false;
        }
        return Math.abs(price - reference) > Exact.share(reference, instrument.collar);
    }
}
